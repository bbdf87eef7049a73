import {
  BadSchedule,
  type DiskLoss,
  fails,
  isRunning,
  type Line,
  play,
  readSchedule,
  type Fixture,
} from '#harness';
import type { Message } from '../write-ahead-log.ts';
import { newWorld, ManualFlushStore, type World } from './cluster.ts';
import type { AllInvariants } from './invariants.ts';
import { StoreFixture } from './verbs.ts';
import { named } from './visible.ts';

/** Plays a run of the game once, and only what's drawn. */
export const drawingWith =
  (invariants: AllInvariants) =>
  (text: string): void => {
    const world = newWorld('nothing', ManualFlushStore);
    play(readSchedule(text).rows, [() => new Drawn(world, new StoreFixture(invariants, world))]);
  };

/**
 * A run of the game. Right stores may keep more or fewer unflushed entries than ours. So this counts along as ours
 * would, and if a prediction agrees with that, only the invariants judge the store.
 */
class Drawn implements Fixture {
  readonly #world: World;
  readonly #desk: StoreFixture;
  /** With values as the menus name them. */
  #entries: (readonly [key: string, value: string])[] = [];
  #waiting = 0;
  #isDamaged = false;
  #hasStopped = false;

  constructor(world: World, desk: StoreFixture) {
    this.#world = world;
    this.#desk = desk;
  }

  readonly verbs: Fixture['verbs'] = {
    sets: this.#running(({ what }) => {
      const [key = '', value = ''] = what.split(' to ');
      this.#adds(key, value, `alice sets ${key}=${TEXTS[value] ?? value}`);
    }),
    draws: this.#running(({ what }) => this.#adds(what, NUMBER, `alice draws ${what}`)),
    flushes: this.#running((line) => {
      if (this.#waiting === 0) refuse(line, 'no entry is waiting for a flush');
      if (isRunning(this.#world.trace, 'db', 'flush')) this.#world.fire('db', 'flush');
      this.#desk.plays('db flushes');
      this.#waiting = 0;
    }),
    gets: this.#running((line) => this.#gets(line)),
    rewinds: this.#running((line) => {
      if (this.#isDamaged)
        refuse(line, 'a cut could make the damage look like a torn write, so rewind before it');
      this.#desk.plays(`alice rewinds ${line.what}`);
      this.#entries = this.#entries.slice(0, Number(line.what.replace('to ', '')));
      this.#waiting = 0;
    }),
    crashes: this.#running((line) => this.#crashes(line)),
    tears: this.#running((line) => {
      if (this.#waiting < 2) refuse(line, 'a hole takes two entries that wait for a flush');
      this.#restarts('hole');
      this.#hasStopped = true;
    }),
    damages: this.#running((line) => this.#damages(line)),
  };

  #running(verb: (line: Line) => boolean | void): (line: Line) => boolean | void {
    return (line) => {
      if (this.#hasStopped)
        refuse(line, 'after a hole or damage, db may stop and wait for a human');
      return verb(line);
    };
  }

  #adds(key: string, value: string, action: string): void {
    this.#desk.plays(action);
    this.#entries.push([key, value]);
    this.#waiting++;
  }

  get #flushed(): number {
    return this.#entries.length - this.#waiting;
  }

  #gets({ what: key, answers }: Line): void {
    this.#desk.plays(`bob gets ${key}`);
    const drawn = answers.get('db') ?? '';
    const ours = this.#entries.slice(0, this.#flushed).findLast(([each]) => each === key);
    if (drawn === (ours?.[1] ?? 'nothing')) return;
    const reply = this.#world.trace.all('send').at(-1)?.message as Message | undefined;
    const value = (reply?.type === 'value' && reply.value) || 'nothing';
    if (drawn === NUMBER ? /^\d+$/.test(value) : value === (TEXTS[drawn] ?? drawn)) return;
    fails(this.#world, 'db', `db showed bob ${named(value)} for ${key}.`);
  }

  #crashes(line: Line): void {
    const loss = LOSSES[line.what.replace('and loses ', '')];
    if (loss === undefined) refuse(line, 'the game has no such crash');
    const isTorn = loss !== 'unflushed' && loss !== 'nothing';
    if (isTorn && this.#waiting === 0)
      refuse(line, 'a crash can only tear an entry that waits for a flush, and there is none');
    const found = this.#restarts(loss);
    this.#entries.length = loss === 'unflushed' ? this.#flushed : this.#entries.length - +isTorn;
    this.#waiting = 0;
    this.#hasStopped = this.#isDamaged;
    const ours = this.#isDamaged ? 'stops' : `recovers ${this.#entries.length}`;
    const did = found === null ? 'stops' : `recovers ${found.length}`;
    if ([ours, did].includes(line.answers.get('db') ?? '')) return;
    if (found === null) fails(this.#world, 'db', 'db reported damage, and stopped.');
    const count = `${found.length} ${found.length === 1 ? 'entry' : 'entries'}`;
    const which = found.length === 0 ? '' : `: ${found.map(named).join(', ')}`;
    fails(this.#world, 'db', `db recovered ${count}${which}.`);
  }

  /** Returns the entries that it recovers, or null if it stops. */
  #restarts(loss: DiskLoss): readonly string[] | null {
    const { trace } = this.#world;
    this.#world.loseAtCrash('db', trace.all('crash').length + 1, loss);
    this.#desk.plays('db crashes');
    const notes = trace.all('note').map(({ about }) => (about ?? {}) as Partial<About>);
    return notes.findLast(({ recovered }) => recovered !== undefined)?.recovered ?? null;
  }

  /** False if this store's file has no line breaks, or so few entries that none would follow the damage. */
  #damages(line: Line): boolean {
    const [, part, number] = /^the (.*) of entry (\d+)$/.exec(line.what) ?? [];
    const nth = Number(number);
    if (this.#isDamaged) refuse(line, 'the disk only damages one character in a run');
    if (this.#waiting > 0) refuse(line, 'the disk only damages old lines, so flush first');
    if (nth > this.#flushed) refuse(line, `the log has no entry ${nth}`);
    if (nth === this.#flushed)
      refuse(line, 'damage in the last entry looks like a torn write, so flush another one first');
    this.#isDamaged = true;
    const { file } = this.#desk;
    // No value has an equals sign, so this finds the entries in any format.
    const [own, next] = [...file.matchAll(/[ab]=/g)].slice(nth - 1).map(({ index }) => index);
    if (own === undefined || next === undefined) return false;
    const end = file.indexOf('\n', own);
    if (part === 'line break' && end < 0) return false;
    if (part === 'value') this.#desk.damagesCharacter(own + 'a='.length, 'x');
    else if (part === 'line break') this.#desk.damagesCharacter(end, 'x');
    else this.#desk.damagesCharacter(file.lastIndexOf('\n', own) + 1, '9');
    return true;
  }
}

interface About {
  readonly recovered: readonly string[] | null;
}

function refuse({ who, what }: Line, why: string): never {
  throw new BadSchedule(`${who} … ${what}`.trim(), why);
}

const NUMBER = 'a number';

/** Values that a menu can't show as they are. */
const TEXTS: Readonly<Record<string, string>> = {
  'red␣': 'red ',
  'red␀': 'red\0',
  'a bar': '|',
  '100 letters': 'long'.repeat(25),
};

const LOSSES: Readonly<Record<string, DiskLoss>> = {
  'its buffer': 'unflushed',
  nothing: 'nothing',
  'half a line': 'torn-tail',
  'half a line to noise': 'garbage',
  'a line break': 'last-character',
};
