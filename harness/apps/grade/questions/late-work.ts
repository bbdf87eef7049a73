// Of a student's submissions, the latest counts. Whether that also holds after the deadline is the instructor's policy,
// so a late file that would replace a punctual one is a question. This file also says which exercises were late.
import { numberOf } from '../../../workspace/exercises/catalog.ts';
import { joinWay, type LeftOut } from '../hand-ins/left-out.ts';
import { accountOf, isLateUpload, uploadOn } from '../hand-ins/platforms.ts';
import {
  compareSubmissionTimes,
  type HandedInAttempt,
  isUntouched,
  mayDifferInLateness,
  readHandedInCode,
} from '../hand-ins/work.ts';
import type { EnrolledRow } from '../roster/match-roster.ts';
import { type ChosenCandidates, questionKey } from './answers.ts';
import type { OwnerQuestion } from './owners.ts';

/** What's known about when somebody sent an exercise. */
export interface Timing {
  readonly isLate: boolean;
  /** Whether one of several versions was late, and nothing says which. Any of them may be the one that counts. */
  readonly isUnclear?: boolean;
  /** The time of the attempt that counts, if it replaces other code, and nothing says whether it was late. */
  readonly doubtedTime?: number | undefined;
}

/** @param counted the attempt that counts for one exercise, if there is one */
function findTiming(
  row: EnrolledRow,
  counted: HandedInAttempt | undefined,
  deadline: number | undefined,
): Timing {
  const isLate = ({ way }: Pick<HandedInAttempt, 'way'>) => isLateUpload(way, deadline);
  const versions = row.attempts.filter(({ exercise }) => exercise.id === counted?.exercise.id);
  const hasRival = (one: HandedInAttempt) =>
    versions.some(
      (other) =>
        readHandedInCode(other) !== readHandedInCode(one) &&
        compareSubmissionTimes(one, other) === 0 &&
        mayDifferInLateness(one, other, row.isLate),
    );
  if (counted && (row.isLate || versions.some(isLate)) && hasRival(counted))
    return { isLate: false, isUnclear: true };
  const upload = counted && uploadOn(counted.way);
  if (!counted || !upload) {
    // The instructor may have unpacked or retyped an upload that couldn't be read.
    const sent = (row.handIns ?? [row]).filter(({ way }) => uploadOn(way));
    const standsIn = sent.length > 0 && sent.every((it) => it.attempts.length === 0 && isLate(it));
    return { isLate: standsIn || row.isLate === true };
  }
  const same = versions.filter((it) => readHandedInCode(it) === readHandedInCode(counted));
  // Code that was there in time isn't late because it came again.
  if (isLate(counted) !== undefined) return { isLate: !same.some((it) => isLate(it) === false) };
  const replaces = versions.some(
    (it) => !same.includes(it) && !isUntouched(it) && compareSubmissionTimes(counted, it) > 0,
  );
  return {
    isLate: row.isLate === true,
    doubtedTime: (replaces && !row.isLate && upload.time) || undefined,
  };
}

/**
 * Returns the row without the late files that the instructor has turned down, and its questions. Each has a row of its
 * own in the table, so that decisions about either version stay tied to that version.
 */
export function askAboutLateWork(
  row: EnrolledRow,
  name: string,
  answers: ChosenCandidates,
  leftOut: LeftOut,
  deadline: number | undefined,
): {
  readonly row: EnrolledRow;
  readonly asked: readonly OwnerQuestion[];
  timingOf(exercise: string, counted: HandedInAttempt | undefined): Timing;
} {
  const asked: OwnerQuestion[] = [];
  const questions = [...(row.questions ?? [])];
  const refused: HandedInAttempt[] = [];
  for (const [id, versions] of Map.groupBy(row.attempts, ({ exercise }) => exercise.id)) {
    const [late, punctual] = findReplacement(versions, deadline, row.isLate);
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
  const timingOf = (id: string, counted: HandedInAttempt | undefined) => {
    // If a late file has been turned down, the class list's word was about that one.
    const isLate = row.isLate && !refused.some(({ exercise }) => exercise.id === id);
    return findTiming({ ...row, attempts, isLate }, counted, deadline);
  };
  return { row: { ...row, attempts, questions }, asked, timingOf };
}

/** The latest version and the last punctual one, if the latest is late and has other code. */
function findReplacement(
  versions: readonly HandedInAttempt[],
  deadline: number | undefined,
  isListedAsLate = false,
): readonly HandedInAttempt[] {
  if (versions.length < 2) return [];
  const [latest, ...rest] = versions
    .filter((it) => uploadOn(it.way) && !isUntouched(it))
    .toSorted((a, b) => compareSubmissionTimes(b, a));
  if (!latest || !(isListedAsLate || isLateUpload(latest.way, deadline))) return [];
  const punctual = rest.find(
    (it) => compareSubmissionTimes(latest, it) > 0 && !isLateUpload(it.way, deadline),
  );
  return punctual && readHandedInCode(punctual) !== readHandedInCode(latest)
    ? [latest, punctual]
    : [];
}
