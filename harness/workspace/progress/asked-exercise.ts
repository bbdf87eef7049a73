import { type Exercise, exerciseAround, findExercise } from '../exercises/catalog.ts';
import { exerciseNamedBy } from '../exercises/attempts-folder.ts';
import { currentExercise, triedLast } from './progress.ts';
import { fromAsTyped, workingDirectory } from '../exercises/typed-path.ts';
import { course } from '../exercises/course.ts';

/**
 * The exercise that was asked for. Without a name it's the implied one, or the next.
 *
 * @throws UserError if none or more than one fits
 */
export function askedExercise(query: string | undefined): Exercise {
  const asked = query === undefined ? impliedExercise() : findExercise(query);
  return asked ?? currentExercise() ?? (course().modules.at(-1) as Exercise);
}

/**
 * Like `askedExercise`, for commands that look back at finished work: the default is the exercise that was tried last.
 */
export function askedAttempt(query: string | undefined): Exercise {
  const isNamed = query !== undefined || impliedExercise() !== undefined;
  return (isNamed ? undefined : triedLast()) ?? askedExercise(query);
}

/** The exercise that `--from` leads into, or else the one whose folder you're in. */
export function impliedExercise(): Exercise | undefined {
  const from = fromAsTyped();
  return (
    (from === undefined ? undefined : exerciseNamedBy(from)) ?? exerciseAround(workingDirectory())
  );
}
