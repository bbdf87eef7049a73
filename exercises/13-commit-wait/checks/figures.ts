import {
  isWritten,
  type Line,
  play,
  type ProcessId,
  Puppet,
  readFigure,
  type Row,
  says,
  type Stage,
  type Values,
  valuesFor,
} from '#harness';
import type { Message } from '../commit-wait.ts';
import { judge, type LawName, type Past } from './laws.ts';
import { awaitReplies } from './patience.ts';
import { stores, type World } from './stores.ts';

export { drawing } from './drawing.ts';

/**
 * Plays a figure that shows what TrueTime says in each store. Nobody knows what time it really is, so the figure is
 * played for the earliest and the latest time that it can be, and some in between. With two stores it's about their order, and with a reader about what's read.
 */
export function figure(text: string, { isVariation = false } = {}): () => void {
  const { columns, rows } = readFigure(text);
  const [start] = rows as [Row];
  const isRead = rows.some(({ deed }) => deed.includes(' reads '));
  const laws: readonly LawName[] = isRead
    ? ['history', 'hides']
    : columns.length > 1
      ? ['order']
      : ['waits'];
  const stagesFor = (reads: Reads) =>
    AHEAD_MS.map((ahead, i) => {
      return () => new Clocks(start, ahead, VALUES[i % VALUES.length] as Values, laws, reads);
    });
  const stages = stagesFor('in the end');
  const [worst = 0] = AHEAD_MS;
  const inUse = () => new Clocks(start, worst, VALUES[0] as Values, laws, 'all the time');
  // Whatever goes wrong does so when a clock is as far off as it can be.
  if (isVariation) return () => play(rows, stages.slice(0, 2));
  // The first one twice: a variable outside the class changes the second.
  const withReads = () => {
    play(rows, [...stages.slice(0, 1), ...stages]);
    play(rows, [inUse]);
  };
  // Somebody who has only written the writes gets their points.
  return () => void (isWritten(withReads) || play(rows, stagesFor('never')));
}

/** When somebody reads, although the example doesn't show it. */
type Reads = 'never' | 'in the end' | 'all the time';

const UNCERTAINTY_MS = 4;
/** How far the first clock may be ahead. If it is, a wait that's too short does harm, so that comes first. */
const AHEAD_MS = [4, -4, 0, 1, -1, 3];
const VALUES = valuesFor('x', 'y', 'z');
/** Longer than any figure takes. */
const AFTERWARDS_MS = 60;
/** Soon after that, timestamps get another digit. */
const LATER_MS = 9_885;

class Clocks implements Stage {
  readonly #world: World;
  readonly #judge: () => Past;
  readonly #values: Values;
  /** How far each clock is ahead of the true time. */
  readonly #ahead: Map<ProcessId, number>;
  /** How much later it is than in the figure. */
  readonly #laterMs: number;
  readonly #reads: Reads;

  /** If the stores are in use, there's an old version, and somebody is always waiting for a later time. */
  constructor(
    { answers }: Row,
    ahead: number,
    values: Values,
    laws: readonly LawName[],
    reads: Reads,
  ) {
    const isInUse = reads === 'all the time';
    this.#reads = reads;
    this.#laterMs = isInUse ? LATER_MS : 0;
    const shown = [...answers].map(([id, text]) => [id, middleOf(text)] as const);
    const trueTime = (shown[0]?.[1] ?? 0) - ahead;
    this.#ahead = new Map(shown.map(([id, clock]) => [id, clock - trueTime]));
    this.#world = stores(Object.fromEntries(shown.map(([id]) => [id, UNCERTAINTY_MS])), {
      alice: Puppet<Message>,
      bob: Puppet<Message>,
      carol: Puppet<Message>,
      dave: Puppet<Message>,
    });
    for (const [id, ms] of this.#ahead) this.#world.stepClock(id, ms);
    this.#judge = judge(this.#world.trace, 'replies', ...laws);
    this.#values = values;
    if (isInUse) this.#isInUse(trueTime);
  }

  #isInUse(trueTime: number): void {
    const ids = [...this.#ahead.keys()];
    says(this.#world, 'dave', ids[0] as ProcessId, { type: 'commit', value: 'old' });
    const startMs = trueTime + this.#laterMs;
    // They don't look at their clocks at the same time.
    for (const [i, id] of [...ids.entries()].toReversed()) {
      this.#goesOn(startMs - 4 * i - this.#world.nowMs);
      says(this.#world, 'dave', id, { type: 'read', at: startMs + AFTERWARDS_MS });
    }
  }

  readonly verbs: Stage['verbs'] = {
    commits: (line) => this.#asks(line, (x) => ({ type: 'commit', value: this.#values[x] })),
    reads: (line) =>
      this.#asks(line, (at) => ({
        type: 'read',
        at: at === '0' ? 0 : Number(at) + this.#laterMs,
      })),
    waits: (line) => this.#waits(line),
    gets: ({ who }) => this.#isReplied(who),
    clock: ({ who, what }) => {
      const [id, ms] = [who.replace("'s", ''), Number(what.replace('jumps by ', ''))];
      this.#world.stepClock(id, ms);
      this.#ahead.set(id, (this.#ahead.get(id) ?? 0) + ms);
      return this.#isPossible();
    },
  };

  /** Only a reply shows the timestamp of a write. And in the end, the oldest value is still there. */
  end(): void {
    const [oldest] = this.#judge().writes;
    if (oldest?.replied !== undefined && this.#reads !== 'never') {
      says(this.#world, 'carol', oldest.store, { type: 'read', at: oldest.timestamp });
    }
    awaitReplies(this.#world, this.#judge);
  }

  #asks(line: Line, request: (what: string) => Message): boolean {
    const [what = '', store = [...this.#ahead.keys()][0] ?? ''] = line.what.split(' in ');
    if (!this.#waits(line)) return false;
    says(this.#world, line.who, store, request(what));
    return this.#goesOn(0);
  }

  /** Time passes until the clocks show what the line says. */
  #waits({ answers }: Line): boolean {
    const times = [...answers].map(([id, text]) => middleOf(text) - (this.#ahead.get(id) ?? 0));
    const ms = Math.max(0, ...times) + this.#laterMs - this.#world.nowMs;
    return this.#isPossible() && this.#goesOn(ms);
  }

  /** The figure shows the earliest moment for a reply. It may come a bit later, and then the rest does, too. */
  #isReplied(client: ProcessId): true {
    awaitReplies(this.#world, this.#judge, client);
    return true;
  }

  #goesOn(ms: number): true {
    this.#world.runFor(Math.max(0, ms));
    this.#judge();
    return true;
  }

  /** Some true times don't fit the rest of a figure: a clock would be off by too much. */
  #isPossible(): boolean {
    return [...this.#ahead.values()].every((ms) => Math.abs(ms) <= UNCERTAINTY_MS);
  }
}

/** The clock behind `100 to 108` shows 104. */
function middleOf(interval: string): number {
  const [earliest = 0, latest = 0] = interval.split(' to ').map(Number);
  return (earliest + latest) / 2;
}
