// Once the hand-ins are found, this checks that they're for the assignment whose settings were recalled.
import { existsSync } from 'node:fs';
import type { Checkout } from '../../apps/grade/hand-ins/checkouts.ts';
import { hasOnlyStubCode } from '../../apps/grade/hand-ins/work.ts';
import type { DoubtedDecision, FoundClass, ScoreSheet } from '../../apps/grade/marks/decisions.ts';
import type { UploadedMark } from '../../apps/grade/record/uploads.ts';
import { UserError } from '../../base/user-error.js';
import { attemptIn } from '../../workspace/exercises/attempts-folder.ts';
import { exercises, numberOf } from '../../workspace/exercises/catalog.ts';
import { formatPath } from '../../workspace/exercises/typed-path.ts';
import { digestOfHandIn, uploadedPartsOf } from './corrected-versions.ts';
import type { ReleasedOptions } from './options.ts';
import { coversExercises, formatSettings, type RecalledAssignment } from './recall.ts';

/** @throws UserError if they could just as well be another week's, or another class's */
export function checkRecalled(
  { file, only, isFromOtherFolder }: RecalledAssignment,
  given: ReleasedOptions,
  { checkouts, counted }: FoundClass,
  uploads: readonly UploadedMark[],
): void {
  const works = checkouts.flatMap((person) =>
    counted.map((exercise) => ({
      digest: digestOfHandIn(person, exercise),
      earlier: uploadedPartsOf(person, exercise, uploads),
    })),
  );
  const wasUploaded = uploads.some(({ parts }) =>
    parts.some(({ id }) => coversExercises(only, [id])),
  );
  const mayBeNew = (why: string) =>
    new UserError(
      `This could be a new assignment, because ${why}.`,
      `run this again with --only and the new exercises, or with ${formatSettings({ only })}`,
    );
  if (!given.only && only.length > 0) {
    if (!works.some(({ digest }) => digest))
      throw mayBeNew(`nobody has handed in the exercises that ${file} remembers`);
    const hasKnownCode = works.some(({ digest, earlier }) =>
      earlier.some((it) => it.digest === digest),
    );
    if (
      isFromOtherFolder &&
      ((wasUploaded && !hasKnownCode) || isAboutOtherExercises(checkouts, only))
    )
      throw mayBeNew(`the one in ${file} has another folder and other code`);
  }
  const isKnown = ({ id, name }: Checkout) =>
    uploads.some(({ student }) => student === (id || name));
  if (isFromOtherFolder && wasUploaded && !checkouts.some(isKnown))
    throw new UserError(
      `This could be another class, because the settings in ${file} are for another folder and other students.`,
      "give --questions a new file, or put these hand-ins into that assignment's folder",
    );
}

/** A question for each hand-in of a resit whose exercise had a score in another sitting, and has no table in this one. */
export function askForResitScores(
  { otherScores = [] }: RecalledAssignment,
  { checkouts, counted }: FoundClass,
  scores: readonly ScoreSheet[],
): readonly DoubtedDecision[] {
  return counted.flatMap((exercise) => {
    const { id } = exercise;
    const other = otherScores.find((quiz) => quiz.exercise === id);
    if (!other || scores.some((sheet) => sheet.exercises.includes(id))) return [];
    const text = `The scores for ${numberOf(exercise)} in ${formatPath(other.file)} are those of another sitting. Give --corrections that file to count them here too, or a table with this sitting's scores, in which 'excused' counts the code alone.`;
    return checkouts
      .filter((person) => digestOfHandIn(person, exercise))
      .map(({ checkout }) => ({ checkout, id, text }));
  });
}

/** A whole checkout still has last week's code, so this looks whether half of the class has worked on something else. */
function isAboutOtherExercises(checkouts: readonly Checkout[], only: readonly string[]): boolean {
  const others = exercises().filter(({ id }) => !only.includes(id));
  const folders = checkouts.flatMap(({ folder }) => (typeof folder === 'string' ? folder : []));
  const ahead = folders.filter((folder) =>
    others.some((exercise) => {
      const path = attemptIn(folder, exercise);
      return existsSync(path) && !hasOnlyStubCode({ exercise, path, way: [path], isLoose: false });
    }),
  );
  return 2 * ahead.length >= folders.length;
}
