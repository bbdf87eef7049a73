// Applies the instructor's marks, cap and penalties to a person's grade.
import {
  type ExerciseGrade,
  type Graded,
  hasMark,
  reasonsOfTests,
  sumOf,
  withCourseCap,
} from '../judging/grade-checkout.ts';
import type { Correction } from './decisions.ts';

/**
 * Returns a person's grade with the instructor's corrections, cap and weights applied.
 *
 * @param cap The percentage of an exercise's points that unsafe code may get. A corrected mark isn't capped.
 * @param weights By exercise id. They replace those of saved results.
 */
export function applyCorrections(
  person: Graded,
  corrections: readonly Correction[],
  cap = 100,
  weights?: ReadonlyMap<string, number>,
): Graded {
  const own = corrections.filter(({ checkout }) => checkout === person.checkout);
  const exercises = person.exercises.map((tested): ExerciseGrade => {
    const { points, comment = tested.comment } = own.find(({ id }) => id === tested.id) ?? {};
    const grade = { ...tested, comment, weight: weights?.get(tested.id) ?? tested.weight };
    if (points !== undefined) {
      const from = grade.points;
      const why = [
        ...reasonsOfTests(grade),
        `The tests gave ${from}, and the instructor has corrected that to ${points}.`,
      ];
      return { ...grade, points, why, changed: { how: 'corrected', from } };
    }
    return withCourseCap(grade, cap);
  });
  return { ...person, ...sumOf(exercises) };
}

/** Takes the penalties off a grade whose scores have been counted. Saved results keep the penalties that they have. */
export function deductPenalties(person: Graded, corrections: readonly Correction[]): Graded {
  const exercises = person.exercises.map((grade): ExerciseGrade => {
    const { penalty = grade.penalty?.points } =
      corrections.find(({ checkout, id }) => checkout === person.checkout && id === grade.id) ?? {};
    if (!penalty || !hasMark(grade)) return grade;
    const points = Number(Math.max(0, grade.points - penalty).toFixed(2));
    return { ...grade, points, penalty: { points: penalty, from: grade.points } };
  });
  return { ...person, ...sumOf(exercises) };
}

/** A sentence for the student, if their mark has a penalty. */
export function explainPenalty({ penalty }: Pick<ExerciseGrade, 'penalty'>): readonly string[] {
  return penalty ? [`A penalty of ${penalty.points} comes off your ${penalty.from} points.`] : [];
}

/** A sentence if the cap may have missed some marks. Results without `likeSolution` are from releases that didn't save `unsafe`. */
export function warnOfMissedCap(people: readonly Graded[], cap = 100): readonly string[] {
  const { length } = people
    .flatMap(({ exercises }) => exercises)
    .filter(({ likeSolution, unsafe, changed }) => !likeSolution && !unsafe && !changed)
    .filter(({ points, of }) => points > (of * cap) / 100)
    .filter(({ guarantees }) => guarantees.some(({ verdict }) => verdict === 'violated'));
  if (length === 0) return [];
  return [
    `The cap isn't applied to ${length} ${length > 1 ? 'marks' : 'mark'} above it, because an older release didn't save which code is unsafe. Grade the hand-ins again: npm run grade ../room -- --cap ${cap}`,
  ];
}
