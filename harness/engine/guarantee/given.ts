import fc from 'fast-check';
import type { Exploration } from '../model-checker/exploration.ts';
import type { Lists } from '../faults/lists.ts';
import { checkUnusedResult } from '../slips/results.ts';
import type { Slip } from '../slips/slips.ts';
import type { ChosenRuns, GeneratedLists } from './searching/random-search.ts';
import type { AnySystem } from './system.ts';

/** How a guarantee is tested: by scripts, by property-based testing, or by model checking. */
export type Check =
  | { readonly kind: 'once'; readonly scripts: readonly (() => void)[] }
  | { readonly kind: 'explored'; readonly explorations: () => readonly Exploration<never>[] }
  | {
      readonly kind: 'given';
      readonly lists: readonly Lists<object>[];
      readonly values: fc.Arbitrary<readonly (readonly object[])[]>;
      /** Chooses and shrinks its runs, in place of `values`. `askedRuns` replaces its own number. */
      readonly chooseRuns?: (seed: number, askedRuns: number | undefined) => ChosenRuns;
      /** If its runs differ in their lists: those of one run. */
      readonly listsOf?: (values: GeneratedLists) => readonly Lists<object>[];
      /** Whether the percentages of `covers` are about a run. Default: they're about all. */
      readonly countsForCoverage?: (values: GeneratedLists) => boolean;
      /** What a search that has passed may have left untested. */
      readonly warnings?: () => readonly Slip[];
      /** Values that are tried before the generated ones. */
      readonly examples?: readonly (readonly (readonly object[])[])[] | undefined;
      /**
       * The average work (see simulator/work.ts) that a run may take. Code that needs more gets fewer runs, and the outcome
       * says how many. Shrinking then has a budget, too.
       */
      readonly workPerRun?: number | undefined;
      /**
       * The search goes on past so many stuck runs, and only reports one of them if it finds nothing worse. A safety bug
       * often leaves a cluster stuck, too, but its wrong answer says more. Default: 0.
       */
      readonly stuckRuns?: number | undefined;
      readonly run: (values: readonly (readonly object[])[]) => void;
      /** If it's a `fuzzing`: the system that it tests. */
      readonly system?: AnySystem;
      /** Its number of runs. Default: the guarantee's. */
      readonly runs?: number | undefined;
      /** The situations that some run has to get into, and that none has so far. Each run removes its own. */
      readonly unseen?: ReadonlySet<string> | undefined;
      /** If it consists of several properties: makes them for one search. The other fields are those of the first. */
      readonly parts?: (() => readonly GivenCheck[]) | undefined;
    };

export type GivenCheck = Extract<Check, { kind: 'given' }>;

/** One check that tries several properties in their order. Stored replays depend on that order, so add new ones last. */
export function inSequence(parts: () => readonly GivenCheck[]): GivenCheck {
  return { ...(parts()[0] as GivenCheck), parts: () => parts().flatMap(partsOf) };
}

/** The properties that a check consists of. */
export function partsOf(check: GivenCheck): readonly GivenCheck[] {
  return check.parts?.() ?? [check];
}

type ValuesOf<L extends readonly Lists<object>[]> = {
  -readonly [Index in keyof L]: L[Index] extends Lists<infer Item> ? readonly Item[] : never;
};

/**
 * A property-based test: runs a check with many generated fault plans, workloads, or both. A failing run is shrunk.
 *
 * ```ts
 * const lossy = given(faultPlans({ processes: ['a', 'b', 'c'] }), (faults) => {
 *   if (faults.some(({ kind }) => kind === 'lose')) violated('a message was lost');
 * });
 * safety('no-loss', 'Every message arrives.', { points: 10 }, lossy);
 * ```
 */
export function given<const L extends readonly [Lists<object>, ...Lists<object>[]]>(
  ...args: [...lists: L, run: (...values: ValuesOf<L>) => void]
): GivenCheck {
  const lists = args.slice(0, -1) as unknown as readonly Lists<object>[];
  const run = args.at(-1) as (...values: readonly (readonly object[])[]) => void;
  return {
    kind: 'given',
    lists,
    values: fc.tuple(...lists),
    run: (values) => checkUnusedResult(run(...values), 'The check'),
  };
}
