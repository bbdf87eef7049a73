// Where to go after an exercise or an outage.
import type { Html } from '../../../web/html.ts';
import { choice } from '../../../web/choice.ts';
import { type PageExercise, shortNameOf } from './exercise.ts';
import { exercises, libraryAddress } from './page-data.ts';
import { isDone } from './site/points.ts';

/** The next exercise or outage of the page that isn't done yet. */
export function findNextOnPage(exercise: PageExercise): PageExercise | undefined {
  return exercises.slice(exercises.indexOf(exercise) + 1).find(({ id }) => !isDone(id));
}

export function finishesCore(exercise: PageExercise): boolean {
  return exercise.isCore === true && exercises.every(({ id, isCore }) => !isCore || isDone(id));
}

/** The items of a `.choices` list: the next exercise, and after the core also the library. */
export function onwardChoices(exercise: PageExercise): readonly Html[] {
  const next = findNextOnPage(exercise);
  const onward = next
    ? choice(
        `#${shortNameOf(next)}`,
        `Next ${next.outage ? 'outage' : 'exercise'}: ${next.title}`,
        next.question,
      )
    : choice('#', 'Back to the home page', 'It shows what you have done, and what is left.');
  if (!finishesCore(exercise) || !libraryAddress) return [onward];
  return [
    onward,
    choice(
      libraryAddress,
      'Test your own service',
      'The simulator is also a library for your HTTP handlers and SQL.',
    ),
  ];
}
