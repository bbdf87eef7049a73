import { UserError } from '../../base/user-error.js';
import { OWN_TESTS, YOUR_RUNS } from '../../teaching/catch/game.ts';
import { numberOf } from '../exercises/catalog.ts';
import { hasGame } from '../exercises/game.ts';
import type { ExerciseResult } from './run.ts';

/**
 * Checks, after a run, that `--only` named a guarantee that exists.
 *
 * @throws UserError that lists the ids, if it didn't
 */
export async function checkOnly(only: string, results: readonly ExerciseResult[]): Promise<void> {
  if (results.some(({ guarantees }) => guarantees.length > 0)) return;
  const { exercise } = results[0] as ExerciseResult;
  if (only === YOUR_RUNS && hasGame(exercise))
    throw new UserError(
      `There's no run of yours in exercises/${exercise.id}/${OWN_TESTS} yet.`,
      `npm run catch ${numberOf(exercise)}`,
    );
  const { guaranteeTable } = await import('../exercises/guarantee-table.ts');
  const { exercisesWithGuarantee } = await import('../exercises/guarantee-names.ts');
  const [other] = exercisesWithGuarantee(only).filter(({ id }) => id !== exercise.id);
  const all = guaranteeTable(exercise).map(({ id }) => id);
  const similar = all.filter((id) => only.split('-').some((word) => id.includes(word)));
  const choice = (similar.length > 0 ? similar : all).join(', ');
  throw new UserError(
    `There is no guarantee '${only}' in ${exercise.id}. There are: ${choice}.`,
    other ? `npm test ${numberOf(other)} ${only}` : `npm test ${numberOf(exercise)}`,
  );
}
