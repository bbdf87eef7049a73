import fc from 'fast-check';
import type { RunFailure } from '../failure.ts';

/** The generated lists of a run: a fault plan, clients' steps. */
export type GeneratedLists = readonly (readonly object[])[];

/** A failing run, and the number of items that its lists had before it was shrunk. */
export interface FoundFailure {
  readonly values: GeneratedLists;
  readonly runSeed: number;
  readonly before: readonly number[];
  readonly failure: RunFailure;
}

/** Yields the runs to try, and is told of each that's the shortest failing run so far. */
export type ChosenRuns = Generator<
  readonly [GeneratedLists, runSeed: number],
  void,
  RunFailure | undefined
>;

type Play<Result> = (values: GeneratedLists, runSeed: number) => Result;

/** Random testing: plays generated runs until one fails, and shrinks that one. */
export class RandomSearch {
  /** The shortest failing run so far. */
  found: FoundFailure | undefined;
  #shrinksLeft: number;

  constructor(shrinks = true) {
    this.#shrinksLeft = shrinks ? MAX_SHRINKS : -1;
  }

  /** @throws what the generator throws */
  run(
    runs: fc.Arbitrary<GeneratedLists>,
    options: { seed: number; numRuns: number; examples?: [GeneratedLists, runSeed: number][] },
    play: Play<RunFailure | undefined>,
  ): void {
    fc.check(
      fc.property(runs, RUN_SEEDS, (values, runSeed) => this.passes(values, runSeed, play)),
      options,
    );
  }

  /** Plays runs that a plan chooses and shrinks by itself. */
  follow(runs: ChosenRuns, play: Play<RunFailure | undefined>): void {
    for (let next = runs.next(); !next.done && !this.#isOver();)
      next = runs.next(this.#keep(...next.value, play(...next.value)));
  }

  /** Like `follow`, for code that awaits. */
  async followAsync(runs: ChosenRuns, play: Play<Promise<RunFailure | undefined>>): Promise<void> {
    for (let next = runs.next(); !next.done && !this.#isOver();)
      next = runs.next(this.#keep(...next.value, await play(...next.value)));
  }

  /** Tries one run, and keeps it if it fails. */
  passes(values: GeneratedLists, runSeed: number, play: Play<RunFailure | undefined>): boolean {
    return this.#isOver() || !this.#keep(values, runSeed, play(values, runSeed));
  }

  #isOver(): boolean {
    return this.found !== undefined && this.#shrinksLeft < 0;
  }

  /** Returns the failure if its run is the shortest failing one now. */
  #keep(
    values: GeneratedLists,
    runSeed: number,
    failure: RunFailure | undefined,
  ): RunFailure | undefined {
    const { found } = this;
    if (found !== undefined) this.#shrinksLeft--;
    else if (failure?.how === 'error')
      this.#shrinksLeft = Math.min(this.#shrinksLeft, MAX_ERROR_SHRINKS);
    if (failure?.ranAway === true) this.#shrinksLeft = -1;
    // A shorter run that fails in another way is another bug.
    if (failure === undefined || (found && failure.how !== found.failure.how)) return undefined;
    const before = found?.before ?? values.map(({ length }) => length);
    this.found = { values, runSeed, before, failure };
    return failure;
  }
}

export const RUN_SEEDS = fc.noShrink(fc.integer());
/** After so many attempts, the shortest schedule so far is good enough. */
const MAX_SHRINKS = 1_000;
/** An error's line says more than its schedule. Code that runs away isn't even tried a second time. */
const MAX_ERROR_SHRINKS = 100;
