// An attempt may leave its work to a short timer, and the rows of a schedule wait for that. But then nothing could ever
// come between, although a real message or crash doesn't wait. So a schedule that has waited for such a timer is played
// again, and now some of its rows end at once, so that the next row comes first. Those runs are as possible as any
// other, but a row's expectations don't fit them, so only the invariants judge them.
import {
  BadSchedule,
  Broken,
  isObjection,
  type Objection,
} from '../../../engine/checks/verdict.ts';
import type { Simulation } from '../../../engine/simulator/simulation.ts';
import type { Trace } from '../../../engine/simulator/trace.ts';

/** Each replay skips every sixth wait. So each wait is skipped once, and the others still let the run get somewhere. */
const MAX_REPLAYS = 6;
/** A replay in which the attempt gets nowhere ends when its trace is this many times as long as the first run's. */
const MAX_GROWTH = 3;

/** A run's waits for deferred work. A first run only counts them, and a replay skips some. */
export class Waits {
  /** The timers that were running when a wait was skipped, each with the entry of the trace at which the run went on. */
  readonly skipped: { readonly id: string; readonly timer: string; readonly index: number }[] = [];
  readonly #world: Simulation;
  /** The names of the short timers that have ended a wait of the first run. */
  #timers = new Set<string>();
  #count = 0;
  /** In a replay: which one of every `MAX_REPLAYS` waits is skipped. */
  #turn: number | undefined;
  /** Whether the current row has skipped a wait. It then skips its further ones, too. */
  isSkipping = false;

  constructor(world: Simulation) {
    this.#world = world;
  }

  /** The number of replays that it takes to skip each wait of this run. */
  get replays(): number {
    return Math.min(this.#count, MAX_REPLAYS);
  }

  get isReplay(): boolean {
    return this.#turn !== undefined;
  }

  /** Whether a timer that the last skipped wait was about hasn't run out yet. */
  get isInterrupting(): boolean {
    const last = this.skipped.at(-1);
    if (last === undefined) return false;
    return this.#running().some(({ setBy }) => setBy < last.index);
  }

  /** Makes this run the replay of another one with this number, from 0. */
  replay(first: Waits, turn: number): void {
    this.#timers = first.#timers;
    this.#turn = turn;
  }

  /** Notes that a wait has got what it wanted, after this short timer had run out. */
  endedBy(timer: string): void {
    if (this.#turn !== undefined) return;
    this.#timers.add(timer);
    this.#count++;
  }

  /** Whether the run goes on at once, where it would now wait. */
  skipsNext(): boolean {
    if (this.#turn === undefined || this.isSkipping) return this.isSkipping;
    const running = this.#running();
    if (running.length === 0 || this.#count++ % MAX_REPLAYS !== this.#turn) return false;
    const index = this.#world.trace.length;
    for (const { id, timer } of running) this.skipped.push({ id, timer, index });
    return (this.isSkipping = true);
  }

  /** The running timers of the kinds that the first run has waited for. */
  #running() {
    return this.#world.ids.flatMap((id) =>
      this.#world
        .machine(id)
        .timers.running()
        .filter(({ name }) => this.#timers.has(name))
        .map(({ name, setBy }) => ({ id, timer: name, setBy })),
    );
  }
}

interface WaitingRun {
  readonly trace: Trace;
  readonly waits: Waits;
}

/** How to play a schedule again. */
interface Replay<Run, Row> {
  readonly start: () => Run;
  readonly rows: readonly Row[];
  readonly playRow: (run: Run, row: Row) => unknown;
  /** Judges a replay's trace by the invariants. */
  readonly check: (run: Run) => unknown;
}

/** Plays the rows of a finished run again, with interruptions, if it has waited for deferred work. @throws Broken */
export function interruptDeferredWork<Run extends WaitingRun, Row>(
  finished: Run,
  { start, rows, playRow, check }: Replay<Run, Row>,
): void {
  for (let turn = 0; turn < finished.waits.replays; turn++) {
    const run = start();
    run.waits.replay(finished.waits, turn);
    for (const row of rows) {
      if (run.trace.length > MAX_GROWTH * finished.trace.length) break;
      try {
        playRow(run, row);
      } catch (error) {
        if (!isObjection(error) && !(error instanceof BadSchedule)) throw error;
      }
    }
    try {
      check(run);
    } catch (error) {
      if (error instanceof Broken) error.message += remarkOn(error.objection, run.waits);
      throw error;
    }
  }
}

/** Says that the run was interrupted, because it may differ from the table that the attendee reads. */
function remarkOn({ evidence }: Objection, { skipped }: Waits): string {
  const broke = evidence?.at.at(-1);
  const before = skipped.filter(({ index }) => index <= (broke?.index ?? Infinity));
  const last = before.findLast(({ id }) => id === broke?.process) ?? before.at(-1);
  return last
    ? ` Here, the next event came while ${last.id}'s timer '${last.timer}' was still running.`
    : '';
}
