// An exercise that's missing, or is still the stub, gets no points. That's only safe if nothing else in the hand-in may
// be its attempt, so this file asks about the files that went unused.
import { exercises } from '../../../workspace/exercises/catalog.ts';
import { isKeptCopy } from '../hand-ins/kept-copies.ts';
import {
  type FileQuestion,
  type GradingQuestion,
  joinWay,
  type UnusedFile,
} from '../hand-ins/left-out.ts';
import { hasOnlyStubCode, type Work } from '../hand-ins/work.ts';
import { type EnrolledRow, NOT_HANDED_IN } from '../roster/match-roster.ts';

/**
 * A question without its files. A second version beside a stub is also the unused file of a missing attempt, so it gets
 * the words of that question, and the instructor reads them once.
 */
export function wordedLike(
  missing: readonly GradingQuestion[],
  { ways: _ways, file: _file, ...question }: FileQuestion,
): GradingQuestion {
  const same = question.onlyIf && missing.find(({ exercise }) => exercise === question.exercise);
  return same ? { ...question, text: same.text } : question;
}

/** A question for each exercise that's missing while a file of the same person went unused. */
export function questionsOnMissing(
  row: EnrolledRow,
  unusedFor: (exercise: string) => readonly UnusedFile[],
): readonly GradingQuestion[] {
  // A hand-in without any attempt is a question already.
  if (row.attempts.length === 0 && row.trouble?.message !== NOT_HANDED_IN) return [];
  return exercises().flatMap(({ id }): GradingQuestion[] => {
    const files = unusedFor(id);
    if (files.length === 0) return [];
    const paths = files.slice(0, MAX_PATHS).map(({ way }) => joinWay(way));
    if (files.length > MAX_PATHS) paths.push(`${files.length - MAX_PATHS} more`);
    const areKept = files.every(isKeptCopy);
    const doubt = files.every(({ isTestFile }) => isTestFile)
      ? `Its test file came instead: ${paths.join(', ')}.`
      : areKept
        ? `Does a kept copy count, which may also be our solution from catch-up? It's in ${paths.join(' or ')}.`
        : `Is it in ${paths.join(' or ')}?`;
    return [
      {
        text: `There's no attempt at ${id}. ${doubt}`,
        exercise: id,
        isPrecaution: true,
        onlyIf: areKept ? 'higher' : undefined,
        isAboutFiles: true,
      },
    ];
  });
}

/** The unused files that may hold somebody's attempt at an exercise. None if there is an attempt. */
export function mayHoldMissing(row: EnrolledRow, unused: readonly UnusedFile[], id: string) {
  const isAtIt = ({ exercise }: Work['attempts'][number]) => exercise.id === id;
  const files = unused.filter(
    ({ exercise = id, isTestFile, isNamedLikeOurs }) =>
      exercise === id && !isNamedLikeOurs && !(isTestFile && row.attempts.some(isAtIt)),
  );
  return files.length === 0 || row.attempts.some((it) => isAtIt(it) && !hasOnlyStubCode(it))
    ? []
    : files;
}

const MAX_PATHS = 3;
