// What is said about a grade that has private guarantees, or errors.
import { expect, test } from 'vitest';
import {
  findRunError,
  type ExerciseGrade,
  scoresOf,
  sumOf,
  withCourseCap,
  withErrorsIn,
} from './grade-checkout.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { remarksOnMarks } from '../reports/grade-table.ts';

const open = { id: 'open', verdict: 'holds', points: 100, of: 100, story: '' } as const;
const secret = { ...open, id: 'secret', points: 20, of: 20, isPrivate: true } as const;
const throws = { verdict: 'error', points: 0, story: 'It threw.' } as const;
const gradeWith = (...guarantees: ExerciseGrade['guarantees']): ExerciseGrade => ({
  id: '23-gossip',
  ...sumOf(guarantees),
  guarantees,
});

test.each([
  ['error in secret', undefined, open],
  ["couldn't run", 'open', { ...open, ...throws }],
])('code that throws in a private guarantee gets the remark: %s', (remark, error, first) => {
  const grade = gradeWith(first, { ...secret, ...throws });
  const remarks = remarksOnMarks({ name: 'ada', checkout: 'ada', ...sumOf([grade]) });
  expect([remarks, findRunError(grade)?.id]).toEqual([[`23: ${remark}`], error]);
});

test.each([
  [100, [40, 20]],
  [40, [40, 8]],
  [25, [30, 0]],
])("with public points capped at 40 and a course's cap of %i, the scores are %j", (cap, scores) => {
  const grade = withCourseCap({ ...gradeWith(open, secret), points: 60, unsafe: 'open' }, cap);
  expect(scoresOf(grade).map(({ points }) => points)).toEqual(scores);
});

test.each([
  ['/tmp/kata-1/00-majority-quorum/majority-quorum.ts', 'ada$&.ts'],
  ['C:\\Temp\\kata-1\\00-majority-quorum\\majority-quorum.ts', 'ada$&.ts'],
  ['00-majority-quorum/majority-quorum.test.ts', '00-majority-quorum/majority-quorum.test.ts'],
])('an error in %s is reported in %s', (judged, shown) => {
  const errorIn = (file: string) => ({
    ...open,
    story: `It threw.\n   at ${file}:3`,
    failure: { kind: 'error', promise: '', sentence: '', location: { file, line: 3 } } as const,
  });
  const grade = withErrorsIn('ada$&.ts', gradeWith(errorIn(judged)), findExercise('00'));
  expect(grade.guarantees).toEqual([errorIn(shown)]);
});
