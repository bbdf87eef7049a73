import { type Check, inSequence, partsOf } from '../guarantee/given.ts';
import { refuse } from '../guarantee/system.ts';
import { checkCounts } from './check-counts.ts';

/**
 * The first runs of a `fuzzing`, which are its most promising ones. That's for a guarantee whose other checks test much
 * more. So few runs say nothing about coverage, so they need no `sometimes`, and give no warning.
 */
export function firstRuns(runs: number, property: Check): Check {
  checkCounts({ runs }, { runs: 1 });
  if (property?.kind !== 'given' || !partsOf(property).every(({ chooseRuns }) => chooseRuns))
    refuse('firstRuns needs a number of runs, and the result of fuzzing.');
  return inSequence(() =>
    partsOf(property).map(({ chooseRuns, ...part }) => ({
      ...part,
      runs,
      chooseRuns: (seed, askedRuns = runs) => chooseRuns!(seed, askedRuns),
      unseen: undefined,
      warnings: () => [],
    })),
  );
}
