// Lets `trace` and `hint` begin with the failure that was shown last. If its guarantee is still violated, that's the one
// that they're about, whatever the others say, so those needn't be judged.
import type { Exercise } from '../workspace/exercises/catalog.ts';
import { listedGuarantees } from '../workspace/exercises/listed-guarantees.ts';
import { shownLast } from '../workspace/progress/last-failure.ts';
import { type ExerciseResult, run, type RunOptions } from '../workspace/runner/run.ts';

/** The result of judging only the guarantee that was shown last, if one of its own runs still violates it. */
export async function judgeShownFailure(
  exercise: Exercise,
  options: Pick<RunOptions, 'from' | 'trace'>,
): Promise<ExerciseResult | undefined> {
  const only = shownLast(exercise, options.from);
  if (!(await listedGuarantees(exercise)).some(({ id }) => id === only)) return undefined;
  const [result] = await run([exercise], { ...options, only });
  const [outcome] = result?.guarantees ?? [];
  return outcome?.verdict === 'violated' && outcome.shownBy === undefined ? result : undefined;
}
