// Of a student's submissions, the latest counts. Whether that also holds after the deadline is the instructor's policy,
// so a late file that would replace a punctual one is a question.
import { numberOf } from '../../../workspace/exercises/catalog.ts';
import { joinWay, type LeftOut } from '../hand-ins/left-out.ts';
import { accountOf, uploadOn } from '../hand-ins/platforms.ts';
import {
  compareSubmissionTimes,
  type HandedInAttempt,
  isUntouched,
  readHandedInCode,
} from '../hand-ins/work.ts';
import type { EnrolledRow } from '../roster/match-roster.ts';
import { type ChosenCandidates, questionKey } from './answers.ts';
import type { OwnerQuestion } from './owners.ts';

/**
 * Returns the row without the late files that the instructor has turned down, and its questions. Each has a row of its
 * own in the table, so that decisions about either version stay tied to that version.
 */
export function askAboutLateWork(
  row: EnrolledRow,
  name: string,
  answers: ChosenCandidates,
  leftOut: LeftOut,
): { readonly row: EnrolledRow; readonly asked: readonly OwnerQuestion[] } {
  const asked: OwnerQuestion[] = [];
  const questions = [...(row.questions ?? [])];
  const refused: HandedInAttempt[] = [];
  for (const [id, versions] of Map.groupBy(row.attempts, ({ exercise }) => exercise.id)) {
    const [late, punctual] = findReplacement(versions, row.isLate);
    if (!late || !punctual) continue;
    const account = accountOf(uploadOn(late.way)!);
    const key = questionKey([
      'late',
      account,
      id,
      readHandedInCode(late),
      readHandedInCode(punctual),
    ]);
    const [latePath, punctualPath] = [joinWay(late.way), joinWay(punctual.way)];
    const text = `Which counts for ${numberOf({ id })}, the late ${latePath} or the earlier ${punctualPath}?`;
    const candidates = [`the late file, ${latePath}`, `the earlier file, ${punctualPath}`];
    const answer = answers.get(key);
    asked.push({ key, path: name, text, candidates, answer: answer?.candidate, isOpen: !answer });
    if (!answer) questions.push({ text, exercise: id, isOfOwner: true, isPrecaution: true });
    if (answer?.index === 1)
      refused.push(...versions.filter((it) => compareSubmissionTimes(it, punctual) > 0));
  }
  for (const { way } of refused) leftOut.note(way, "you've chosen the file that came before it");
  const attempts = row.attempts.filter((it) => !refused.includes(it));
  return { row: { ...row, attempts, questions }, asked };
}

/** The latest version and the last punctual one, if the latest is late and has other code. */
function findReplacement(
  versions: readonly HandedInAttempt[],
  isListedAsLate = false,
): readonly HandedInAttempt[] {
  if (versions.length < 2) return [];
  const [latest, ...rest] = versions
    .filter((it) => uploadOn(it.way) && !isUntouched(it))
    .toSorted((a, b) => compareSubmissionTimes(b, a));
  if (!latest || !(isListedAsLate || uploadOn(latest.way)?.isLate)) return [];
  const punctual = rest.find(
    (it) => compareSubmissionTimes(latest, it) > 0 && !uploadOn(it.way)?.isLate,
  );
  return punctual && readHandedInCode(punctual) !== readHandedInCode(latest)
    ? [latest, punctual]
    : [];
}
