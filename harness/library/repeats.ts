import type { RunFailure } from '../engine/guarantee/failure.ts';
import { refuse } from '../engine/guarantee/system.ts';
import type { Simulation } from '../engine/simulator/simulation.ts';
import { shorten, wrap } from '../engine/text/wrap.ts';
import {
  type Conduct,
  conductOf,
  type Difference,
  differenceOf,
  findBlockedProcess,
} from './conduct.ts';
import { remarks } from './outcome.ts';

type Play = () => Promise<RunFailure | undefined>;

interface Sample {
  readonly first: Conduct;
  readonly play: Play;
}

/** The determinism check: plays a few runs again, to notice state that outlives a run, and so a crash too. */
export class Repeats {
  readonly #player: { world: Simulation | undefined };
  readonly #samples: Sample[] = [];
  /** The kinds of things that processes do in the samples. */
  readonly #covered = new Set<string>();
  #offers = 0;
  #difference: Difference | undefined;
  /** The process that no longer does its work in a sample. */
  #blocked: string | undefined;
  /** That of a sample, which had passed at first. */
  #failure: RunFailure | undefined;

  constructor(player: { world: Simulation | undefined }) {
    this.#player = player;
  }

  /**
   * Called when a run has passed. The first run that gets somewhere is the one that fills a cache there, so it becomes a
   * sample. It's repeated at once, before a bounded cache forgets it.
   */
  async offer(play: Play): Promise<void> {
    const { world } = this.#player;
    if (!world || this.#offers++ >= MAX_OFFERS || this.#samples.length >= MAX_SAMPLES) return;
    const { size } = this.#covered;
    for (const kind of kindsIn(world)) this.#covered.add(kind);
    if (this.#covered.size === size) return;
    const sample = { first: conductOf(world), play };
    this.#samples.push(sample);
    await this.#repeat(sample);
  }

  /** Called after a phase of the search. @throws RuleBroken if a sample fails now, or no longer does its work */
  async demandWork(): Promise<void> {
    await this.#repeatAll();
    if (this.#blocked === undefined) return;
    const opening = `A run went differently when we repeated it: ${this.#blocked} now rejects calls without sending anything.`;
    refuse(explain(opening, this.#difference));
  }

  /** Called before a pass. It only warns, because a harmless memoized token looks like a cache that hides a bug. */
  warnOfDifference(): void {
    const difference = this.#difference;
    if (difference?.isId) remarks.add([NEW_VALUE, ...linesOf(difference)].join('\n'));
    else if (difference) remarks.add(explain(DIFFERED, difference));
  }

  /** Called before a counterexample is shown. @throws RuleBroken if runs that have passed fail now, too */
  async doubt(): Promise<void> {
    await this.#repeatAll();
    if (this.#difference?.isId === false) remarks.add(explain(DOUBTFUL, this.#difference));
  }

  /** @throws RuleBroken for a run that failed in the world `failed`, and has just passed */
  refuseVanished(failed: Simulation | undefined, { sentence }: RunFailure): never {
    const difference = differenceOf(conductOf(failed), conductOf(this.#player.world));
    refuse(explain(NOT_AGAIN, difference ?? { first: sentence, again: 'it passes' }));
  }

  async #repeatAll(): Promise<void> {
    for (const sample of this.#samples) await this.#repeat(sample);
    if (this.#failure === undefined) return;
    const { sentence, where, ranAway } = this.#failure;
    if (ranAway) refuse(where ? `${sentence}\n at ${where}` : sentence);
    const opening = `A run passed, but failed when we repeated it (${sentence}).`;
    refuse(explain(opening, this.#difference));
  }

  async #repeat({ first, play }: Sample): Promise<void> {
    if (this.#failure) return;
    const again = await this.#conductIn(play);
    const blocked = findBlockedProcess(first, again);
    if (blocked !== undefined) {
      this.#blocked = blocked;
      this.#difference = differenceOf(first, again);
    }
    if (this.#difference?.isId === false || !differenceOf(first, again)) return;
    const third = this.#failure ? again : await this.#conductIn(play);
    const difference = differenceOf(first, again, third);
    if (!this.#difference || difference?.isId === false) this.#difference = difference;
  }

  async #conductIn(play: Play): Promise<Conduct> {
    const { world } = this.#player;
    this.#failure = await play();
    const conduct = conductOf(this.#player.world);
    // The faults of a replay have to fit its first play. A repeat may lack a login, which shifts them.
    this.#player.world = world;
    return conduct;
  }
}

/** Who starts, writes, is called with which method, and sends which type of message, without ids and arguments. */
function* kindsIn({ trace }: Simulation): Iterable<string> {
  for (const event of trace.events) {
    const { kind, process } = event;
    if (kind === 'start' || kind === 'write') yield `${process} ${kind}`;
    if (kind === 'step') yield `${process} ${/^\w+\(/.exec(event.label) ?? 'start'}`;
    if (kind === 'send' || kind === 'deliver')
      yield `${process} ${kind} ${/^[a-z /]*/i.exec(String(Object(event.message).type))}`;
  }
}

function explain(opening: string, difference: Omit<Difference, 'isId'> | undefined): string {
  const lines = difference ? [...linesOf(difference), ''] : [];
  return [...wrap(`${opening} ${CAUSE}`, 80), '', ...lines, ...wrap(REMEDY, 80)].join('\n');
}

/** Long events keep their beginning, and the place where they differ. */
function linesOf({ first, again }: Omit<Difference, 'isId'>): readonly string[] {
  let same = 0;
  while (same < first.length && first[same] === again[same]) same++;
  const cut = (text: string) =>
    same > 2 * CONTEXT ? `${text.slice(0, CONTEXT)}…${text.slice(same - CONTEXT)}` : text;
  return [`First: ${cut(first)}`, `Again: ${cut(again)}`].flatMap((line) =>
    wrap(shorten(line, 3 * CONTEXT), 80),
  );
}

/** In letters. */
const CONTEXT = 75;
/** Later runs seldom get anywhere new, and looking takes time. */
const MAX_OFFERS = 50;
/** Each is repeated once at first, and once after each phase. */
const MAX_SAMPLES = 8;
const DIFFERED =
  'Warning: this pass may hide a bug, because a run went differently when we repeated it.';
const NOT_AGAIN = 'A run failed, but not when we repeated it.';
const DOUBTFUL =
  'Warning: this counterexample may need earlier runs, because one of those went differently when we repeated it.';
const CAUSE =
  'So something outlives a run, such as a variable outside your classes, or it depends on real time or randomness.';
const REMEDY =
  'Keep state such as a cache or a circuit breaker in a field of its process, or load its module with isolate().';
const NEW_VALUE =
  "Warning: a value is new each time a run is repeated, so it can't be replayed. It comes from a counter that no crash resets, or from real time or randomness.";
