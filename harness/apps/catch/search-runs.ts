import { readFileSync } from 'node:fs';
import { type BestRuns, bestRunsText } from './best-runs.ts';
import { loadMutants } from './mutants.ts';
import { findKillingRuns } from './search.ts';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { evaluate } from '../../workspace/exercises/load-attempt.ts';
import { save } from '../../workspace/system/save.ts';
import { bestRunsFile, caseOf, knownRuns } from './case.ts';
import { withProgress } from '../../base/progress.js';

/**
 * `npm run catch NN -- --search`: looks for better runs for an exercise's game, and writes them to its `best-runs.txt`.
 * The search starts from the runs in that file and from the schedules in the exercise's tests.
 */
export async function searchRuns(exercise: Exercise, tries: number): Promise<BestRuns> {
  const mutants = loadMutants(await caseOf(exercise), evaluate);
  const schedules = readFileSync(exercise.test, 'utf8').match(/(?<=`)\n[^`]+(?=`)/g) ?? [];
  const { shortest, all } = knownRuns(exercise);
  const known = { shortest, all: [...all, ...schedules] };
  const best = await withProgress('Playing the known runs', (update) =>
    findKillingRuns(mutants, known, tries, (done) => update(`Trying run ${done + 1} of ${tries}`)),
  );
  save(bestRunsFile(exercise), bestRunsText(best));
  return best;
}
