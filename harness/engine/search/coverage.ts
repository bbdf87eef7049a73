// Checks a search's coverage. Its target lists in `covers` the situations that really test it, such as a lost message,
// each with the percentage of the planned runs that must reach it. Without that, a search could pass by testing nothing.
// An unlucky seed may reach a situation less often, so the search then plays on until it has made up the shortfall.
import { type RunFailure, withoutRun } from '../checks/failure.ts';

/** The error for a situation that a check reports, and that its `SearchTarget` doesn't list. */
export function findUndeclaredSituation(
  id: string,
  covers: object,
  covered: ReadonlySet<string>,
): RunFailure | undefined {
  const name = [...covered].find((each) => !Object.hasOwn(covers, each));
  if (name === undefined) return undefined;
  return withoutRun(
    'error',
    `A run has reached the situation '${name}', which the test ${id} doesn't list. Add it to that test's option covers, with the percentage of runs that must reach it.`,
  );
}

/** A search that's short of a situation does up to so many times its planned runs, or its first states. */
export const MAX_EFFORT = 10;
/** A search gives up early on a situation that was due so often, and never came up. That's no bad luck any more. */
const HOPELESS_MISSES = 20;

/** The number of runs that have to reach a situation. Playing on doesn't raise it. */
export const runsNeeded = (percent: number, plannedRuns: number) =>
  Math.ceil((percent * plannedRuns) / 100);

/** Counts the runs of one search that have reached each situation. */
export class Coverage {
  /** By situation: the number of runs that have reached it. */
  readonly counts: Record<string, number>;
  readonly #percents: Readonly<Record<string, number>>;
  #runs = 0;
  #plannedRuns: number | undefined;

  constructor(percents: Readonly<Record<string, number>>) {
    this.#percents = percents;
    this.counts = Object.fromEntries(Object.keys(percents).map((name) => [name, 0]));
  }

  addRun(covered: ReadonlySet<string>): void {
    this.#runs++;
    for (const name of covered) if (Object.hasOwn(this.counts, name)) this.counts[name]!++;
  }

  /** Says that the planned runs are over. Later runs add to the counts, but not to what's needed. */
  endPlannedRuns(): void {
    this.#plannedRuns = this.#runs;
  }

  /** Whether a situation is too rare so far, and more runs may change that. */
  needsMoreRuns(): boolean {
    const shortfalls = this.#shortfalls();
    const isHopeless = ({ times, percent }: Shortfall) =>
      times === 0 && (percent * this.#runs) / 100 >= HOPELESS_MISSES;
    return shortfalls.length > 0 && !shortfalls.some(isHopeless);
  }

  /** The "not decided" failure, if too few runs have reached one of the situations. */
  failure(): RunFailure | undefined {
    if (this.#runs === 0) return withoutRun('not decided', 'there was no run at all.');
    const [rarest] = this.#shortfalls().toSorted((a, b) => a.times / a.needed - b.times / b.needed);
    if (rarest === undefined) return undefined;
    const { name, times, needed } = rarest;
    const few = times === 0 ? 'none' : `only ${times}`;
    return withoutRun(
      'not decided',
      `nothing broke, but the runs hardly tested this guarantee. In ${few} of ${this.#runs} runs ${name}, and that has to happen in at least ${needed}. Your code seldom gets that far, so look for a step in which it waits, refuses or gives up without need.`,
    );
  }

  #shortfalls(): readonly Shortfall[] {
    return Object.entries(this.#percents)
      .map(([name, percent]) => {
        const needed = runsNeeded(percent, this.#plannedRuns ?? this.#runs);
        return { name, percent, needed, times: this.counts[name] ?? 0 };
      })
      .filter(({ times, needed }) => times < needed);
  }
}

/** A situation that has come up in too few runs. */
interface Shortfall {
  readonly name: string;
  readonly percent: number;
  readonly times: number;
  readonly needed: number;
}
