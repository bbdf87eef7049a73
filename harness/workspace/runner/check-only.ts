import { UserError } from '../../base/user-error.js';
import { numberOf } from '../exercises/catalog.ts';
import type { ExerciseResult } from './run.ts';
import { TEST_GROUPS } from './test-groups.ts';

/** @throws UserError if no exercise has a guarantee with this id. */
export async function checkOnly(only: string, results: readonly ExerciseResult[]): Promise<void> {
  if (results.some(({ guarantees }) => guarantees.length > 0)) return;
  const { exercise } = results[0] as ExerciseResult;
  const emptyError = TEST_GROUPS.get(only)?.emptyError(exercise);
  if (emptyError) throw emptyError;
  const { guaranteeTable } = await import('../exercises/guarantee-table.ts');
  const all = guaranteeTable(exercise).map(({ id }) => id);
  const similar = all.filter((id) => only.split('-').some((word) => id.includes(word)));
  const choice = (similar.length > 0 ? similar : all).join(', ');
  throw new UserError(
    `There is no guarantee '${only}' in ${exercise.id}. There are: ${choice}.`,
    `npm test ${numberOf(exercise)}`,
  );
}
