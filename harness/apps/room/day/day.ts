// The server's copy of where the day is. The instructor's windows make the moves (see browser/steering.ts). The server
// keeps the newest position, and works out from it what attendees and projectors are told.
import type { GivenName } from '../names.ts';
import type { Projected } from '../overview.ts';
import type { DayPlan, DayStop } from '../plan/stop.ts';
import type { StoredProgress } from '../progress.ts';
import type { Caught } from '../report.ts';
import { type DayMove, moveDay } from './moves.ts';
import {
  type DayPosition,
  firstPosition,
  nextRevision,
  plannedVisit,
  projectedAt,
  restClock,
  stopAt,
  stopsOfDay,
  workClock,
  workingTime,
} from './position.ts';
import { isOvernight, nextMorning } from './morning.ts';

/** All that the room remembers of its class, as plain data. With it, a room that starts again goes on where it was. */
export interface Decided {
  readonly agenda?: string | undefined;
  readonly position: DayPosition;
  /** Whether only the instructor's own laptop could get in since the day began. Releases up to 0.14.0 don't store it. */
  readonly isRehearsal?: boolean | undefined;
  /** The folder in which attempts are collected, once the instructor has asked for them. */
  readonly collectsIn?: string | undefined;
  readonly names?: readonly GivenName[] | undefined;
  readonly progress?: readonly StoredProgress[] | undefined;
  readonly bestRuns?: readonly BestRun[] | undefined;
}

/** The best run of an exercise's last round of "Catch the bugs". The round is known by the start of its clock. */
interface BestRun {
  readonly exercise: string;
  readonly startedAt: number | undefined;
  readonly caught: Caught | undefined;
}

export class Day {
  readonly plan: DayPlan;
  readonly now: () => number;
  #decided: Decided;
  readonly #watchers = new Set<(decided: Decided) => void>();

  constructor(plan: DayPlan, now = Date.now, decided?: Decided) {
    this.plan = plan;
    this.now = now;
    this.#decided = decided ?? { agenda: plan.agenda, position: firstPosition(plan, now()) };
  }

  /**
   * The new morning is noticed here, because the room may have been left running on a sleeping laptop. A night also
   * ends the collection, so that the next day's hand-ins can't change yesterday's.
   */
  get decided(): Decided {
    const { position } = this.#decided;
    if (isOvernight(position, this.now()))
      this.decide({
        position: nextMorning(this.plan, position, this.now()),
        collectsIn: undefined,
      });
    return this.#decided;
  }

  get position(): DayPosition {
    return this.decided.position;
  }

  /** Whether there's anything that beginning again would forget. */
  get hasBegun(): boolean {
    const { position, names = [], collectsIn } = this.decided;
    const { visited = [], at } = position;
    return collectsIn !== undefined || [names, visited, at.taught].some(({ length }) => length > 0);
  }

  get stop(): DayStop {
    return stopAt(this.plan, this.position.at);
  }

  get projected(): Projected {
    return projectedAt(this.plan, this.position, this.now());
  }

  get taught(): readonly string[] {
    return this.position.at.taught;
  }

  /** The working time. It stands still during a break, so the exercise's clock waits, and lunch makes nobody stuck. */
  get workingMs(): number {
    return workingTime(this.position, this.now());
  }

  /** The id of the exercise that the class is at: the one whose clock runs, or else the last one that the day reached. */
  get exercise(): string | undefined {
    const { at } = this.position;
    const planned = stopAt(this.plan, plannedVisit(at));
    const today = stopsOfDay(this.plan, planned);
    const reached = [...today.slice(0, today.indexOf(planned) + 1), this.stop, this.timer?.stop];
    return reached.findLast((stop) => stop?.exercise)?.exercise;
  }

  /** The clock of an exercise or a game, with the stop that started it. */
  get timer(): { readonly stop: DayStop; readonly seconds: number } | undefined {
    const { timer } = this.position.at;
    const clock = workClock(this.plan, this.position, this.now());
    return timer && clock && { stop: stopAt(this.plan, timer), seconds: clock.seconds };
  }

  /** What's left of the break. Undefined if there's none. */
  get restSeconds(): number | undefined {
    return restClock(this.position.at, this.now())?.seconds;
  }

  /** Takes a window's position, unless a later move has overtaken it. */
  take(position: DayPosition): void {
    if (position.revision > this.position.revision) this.decide({ position });
  }

  move(move: DayMove): void {
    this.take(moveDay(this.plan, this.position, move, this.now()));
  }

  /** Forgets the class: its place, its clock, what it was taught, its names and its scores. Its collection ends. */
  beginAgain(): void {
    const revision = nextRevision(this.position, this.now());
    const position = { ...firstPosition(this.plan, this.now()), revision };
    this.#decided = { agenda: this.plan.agenda, position };
    this.decide({});
  }

  /** Calls the watcher now and after each change. Returns a function that ends the calls. */
  watch(watcher: (decided: Decided) => void): () => void {
    watcher(this.#decided);
    this.#watchers.add(watcher);
    return () => void this.#watchers.delete(watcher);
  }

  decide(more: Partial<Decided>): void {
    this.#decided = { ...this.#decided, ...more };
    for (const watcher of this.#watchers) watcher(this.#decided);
  }
}
