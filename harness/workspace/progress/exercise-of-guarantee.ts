// Works out which exercise somebody means if they only name a guarantee. The current exercise would often be wrong,
// because it moves on as soon as one is green.
import { UserError } from '../../base/user-error.js';
import { YOUR_RUNS } from '../../teaching/catch/game.ts';
import { type Exercise, numberOf } from '../exercises/catalog.ts';
import { exercisesWithGuarantee, guaranteeNamesOf } from '../exercises/guarantee-names.ts';
import { testFilesBeside } from '../exercises/own-test-files.ts';
import { askedAttempt, askedExercise, impliedExercise } from './asked-exercise.ts';
import { triedLast } from './progress.ts';
import { exercisesWorkedOn } from './worked-on.ts';

/** Whether a word is the name of a guarantee in any exercise, or has the form of an own test's id. */
export function isGuaranteeName(word: string): boolean {
  return isOwnTest(word) || exercisesWithGuarantee(word).length > 0;
}

/**
 * The exercise that has this guarantee, among those that somebody has worked on and the one that comes next. If no
 * exercise has it, as after a typo or for a level's number, it's the one that they're at or have just finished.
 *
 * @param npm the command that was typed, such as `npm run hint`
 * @throws UserError if only other exercises have the guarantee
 */
export function exerciseOfGuarantee(name: string, npm: string): Exercise {
  const implied = impliedExercise();
  const [last, current, worked] = [triedLast(), askedExercise(undefined), exercisesWorkedOn()];
  const has = (exercise: Exercise) =>
    isOwnTest(name)
      ? testFilesBeside(exercise).length > 0
      : guaranteeNamesOf(exercise).includes(name);
  const found = [implied, last, ...worked, current].find((each) => each && has(each));
  if (found !== undefined) return found;
  const others = exercisesWithGuarantee(name);
  if (others[0] !== undefined)
    throw new UserError(
      `You haven't worked on an exercise with the guarantee '${name}'. It's in ${others.map(({ id }) => id).join(', ')}.`,
      `${npm} ${numberOf(others[0])} ${name}`,
    );
  return worked.some(({ id }) => id === current.id) ? current : askedAttempt(undefined);
}

/** These names stand in no file as they're typed. */
function isOwnTest(name: string): boolean {
  return name.startsWith('it:') || name === YOUR_RUNS;
}
