import { existsSync } from 'node:fs';
import { UserError } from '../../base/user-error.js';
import {
  attemptIn,
  attemptsFolder,
  refuseOtherExercise,
} from '../../workspace/exercises/attempts-folder.ts';
import { type Exercise, numberOf } from '../../workspace/exercises/catalog.ts';
import { formatPath, workingDirectory } from '../../workspace/exercises/typed-path.ts';
import { ARCHIVE } from '../grade/hand-ins/archive.ts';
import { checkoutsIn, type FoundCheckouts } from '../grade/hand-ins/checkouts.ts';

/**
 * Finds the people whose attempts `npm run diff` reviews. `typed` is the path of a file, a checkout, a collected folder
 * or an archive. With a `name`, or a unique part of one, only that person is returned.
 *
 * @throws UserError if the name fits nobody, or several people
 */
export async function peopleIn(
  typed: string,
  exercise: Exercise,
  name: string | undefined,
): Promise<Pick<FoundCheckouts, 'checkouts' | 'leftOut'>> {
  refuseOtherExercise(typed, exercise, 'npm run diff');
  // A ZIP may have a whole class in it.
  const folder =
    name === undefined && !ARCHIVE.test(typed) ? await folderWith(exercise, typed) : undefined;
  if (folder !== undefined)
    return { checkouts: [{ checkout: typed, name: typed, folder }], leftOut: [] };
  const found = await checkoutsIn(typed);
  const all = found.checkouts;
  if (name === undefined || (all.length === 1 && all[0]?.folder instanceof UserError)) return found;
  const bare = (text: string) => text.normalize().toLowerCase();
  const same = all.filter((each) => each.name === name);
  const exact = same.length > 0 ? same : all.filter((each) => bare(each.name) === bare(name));
  const fitting = all.filter((each) => bare(each.name).includes(bare(name)));
  if (exact.length > 0 || fitting.length === 1)
    return { checkouts: exact.length > 0 ? exact : fitting, leftOut: [] };
  const names = (fitting.length > 0 ? fitting : all).map((each) => each.name);
  const trouble = fitting.length > 0 ? 'fits several people:' : `isn't in ${typed}. There are:`;
  throw new UserError(
    [`'${name}' ${trouble} ${names.join(', ')}.`, ...found.leftOut].join('\n'),
    `npm run diff ${numberOf(exercise)} ${formatPath(names[0] ?? '')} -- --from ${formatPath(typed)}`,
  );
}

/**
 * The folder of attempts that `typed` names, if it has one for this exercise. Such a checkout counts as one person,
 * whatever copies they keep in it.
 */
async function folderWith(exercise: Exercise, typed: string): Promise<string | undefined> {
  try {
    const folder = await attemptsFolder(typed, workingDirectory());
    return existsSync(attemptIn(folder, exercise)) ? folder : undefined;
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}
