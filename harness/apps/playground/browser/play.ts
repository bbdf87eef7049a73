import type { Route, WalkThrough } from '../../../engine/guarantee/searching/walk-through.ts';
import type { TraceData } from '../../../engine/story/trace-data.ts';

/** The run of a small system: at each moment, somebody chooses what happens next. */
export class Play {
  readonly run: WalkThrough;

  constructor(run: WalkThrough) {
    this.run = run;
  }

  get route(): Route {
    return { system: this.run.system, path: this.run.path };
  }

  /** The number of small systems. */
  get systems(): number {
    return this.run.systems;
  }

  /** What's different from the first system. Undefined if it's that one. */
  get difference(): string | undefined {
    const { system, about = 'It has other names, numbers or events.' } = this.run;
    return system > 0 ? about : undefined;
  }

  /** Whether it has faults that the tests don't try. */
  get isBeyond(): boolean {
    return this.run.isBeyond;
  }

  get trace(): TraceData {
    return this.run.trace;
  }

  /** What the run broke, if anything. */
  get sentence(): string | undefined {
    return this.run.sentence;
  }

  /** The route that takes another turn after an entry. */
  after(cursor: number, choice: string): Route {
    return { ...this.route, path: [...this.run.path.slice(0, this.#turnAfter(cursor)), choice] };
  }

  /** Whether any step was chosen, and didn't happen by itself. */
  get hasChoice(): boolean {
    return this.#lastChoice() >= 0;
  }

  /** The route without the last choice. */
  get undone(): Route {
    return { ...this.route, path: this.run.path.slice(0, this.#lastChoice()) };
  }

  /** The beginning of the next small system. */
  get otherSystem(): Route {
    return { system: (this.run.system + 1) % this.run.systems, path: [] };
  }

  /** What may happen after the step that an entry belongs to, and that step's last entry. */
  turnAt(cursor: number) {
    const turn = this.#turnAfter(cursor);
    const { choices = [], faults = [], timeouts = [] } = this.run.turns[turn] ?? {};
    return { choices, faults, timeouts, last: this.stops[turn] ?? cursor };
  }

  /** The moments between steps: the last entry before each turn, and the last of all. */
  get stops(): readonly number[] {
    const { turns, trace } = this.run;
    return [...new Set([...turns.map(({ entry }) => entry - 1), trace.entries.length - 1])];
  }

  /** The last choice, and the steps that happened by themselves after it. */
  get latest(): readonly string[] {
    return this.run.path.slice(Math.max(0, this.#lastChoice()));
  }

  #lastChoice(): number {
    const { path, turns } = this.run;
    return path.findLastIndex((step, i) => turns[i]?.choices.join() !== step);
  }

  /** The number of the turn that comes after an entry. After the last step there may be none. */
  #turnAfter(cursor: number): number {
    const next = this.run.turns.findIndex(({ entry }) => entry > cursor);
    return next < 0 ? this.run.turns.length : next;
  }

  /** The first and the last entry of the step that an entry belongs to. */
  spanAt(cursor: number): readonly [number, number] {
    const first = this.run.turns.findLast(({ entry }) => entry <= cursor)?.entry ?? 0;
    return [first, this.turnAt(cursor).last];
  }
}
