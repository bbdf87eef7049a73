import fc from 'fast-check';
import type { Exploration } from '../model-checker/exploration.ts';
import type { Lists } from '../faults/lists.ts';
import { discardResult } from '../slips/results.ts';

/** How a guarantee is tested: by scripts, by property-based testing, or by model checking. */
export type Check =
  | { readonly kind: 'once'; readonly scripts: readonly (() => void)[] }
  | { readonly kind: 'explored'; readonly explorations: () => readonly Exploration<never>[] }
  | {
      readonly kind: 'given';
      readonly lists: readonly Lists<object>[];
      readonly values: fc.Arbitrary<readonly (readonly object[])[]>;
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
    };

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
): Extract<Check, { kind: 'given' }> {
  const lists = args.slice(0, -1) as unknown as readonly Lists<object>[];
  const run = args.at(-1) as (...values: readonly (readonly object[])[]) => void;
  return {
    kind: 'given',
    lists,
    values: fc.tuple(...lists),
    run: (values) => discardResult(run(...values), 'The check'),
  };
}
