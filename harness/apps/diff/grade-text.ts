// The lines with which each kind of review ends: the failure to look at, and the mark as `grade` gives it.
import { markText } from '../../teaching/marking/mark.ts';
import { passes } from '../../teaching/marking/marking.ts';
import { type ExerciseGrade, sumOf } from '../grade/judging/grade-checkout.ts';
import type { Mend } from './mend.ts';
import type { JudgedGuarantee } from './suspects.ts';

/** The reasons for a mark, what private guarantees gave, and the mark itself. */
export function gradeLines(grade: ExerciseGrade, mend?: Mend): readonly string[] {
  const hidden = grade.guarantees.filter(({ isPrivate }) => isPrivate);
  const verdicts = hidden.map((each) => `${passes(each) ? '✓' : '✗'} ${each.id}`).join(', ');
  const mended = mend
    ? `, and ${mend.points} with our step${mend.steps.length > 1 ? 's' : ''} ${mend.steps.join(', ')}`
    : '';
  return [
    ...(verdicts ? [`Private guarantees gave ${markText(sumOf(hidden))}: ${verdicts}.`] : []),
    ...(grade.why ?? []),
    markText(grade) + mended,
  ];
}

/** A counterexample's sentence, with the line that threw if one did. */
export function describeFailure({ sentence, where }: JudgedGuarantee): string {
  return where === undefined ? sentence : `${sentence} (${where})`;
}
