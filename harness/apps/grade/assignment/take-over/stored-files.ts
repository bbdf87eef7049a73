// Up to version 0.15.0, a class could be graded without an assignment's folder. Its decisions were then stored in a
// questions file with several companions, and in a folder for each quiz. This file finds and reads those.
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import * as v from 'valibot';
import { UserError } from '../../../../base/user-error.js';
import { workingDirectory } from '../../../../workspace/exercises/typed-path.ts';
import { tryToGet } from '../../../../workspace/system/try-to-get.ts';
import { itemAt, itemsIn } from '../../hand-ins/item.ts';
import { readMemoryFile } from '../../record/json-file.ts';
import { readRecord } from '../../record/uploads.ts';
import { FilledText, readonlyList, WholeNumber } from '../../../../teaching/attempt/parse-json.ts';

/** An assignment's list of the files that it has taken over, so that a cell which is emptied afterwards stays empty. */
export const TAKEN_OVER = 'taken-over.json';

const TakenOver = v.strictObject({
  /** From the assignment's folder on. */
  files: readonlyList(FilledText),
  /** A sentence about each decision that couldn't be taken over. */
  leftOut: readonlyList(FilledText),
});

/** @throws UserError if the list is damaged */
export function readTakenOver(folder: string): v.InferOutput<typeof TakenOver> {
  return readMemoryFile(join(folder, TAKEN_OVER), TakenOver, MEND) ?? { files: [], leftOut: [] };
}

/** The questions files and the quizzes' settings in an assignment's folder that it hasn't taken over yet. */
export function findStoredFiles(folder: string): readonly string[] {
  const items = itemsIn(itemAt(resolve(workingDirectory(), folder)));
  const names = items.map(({ name }) => name);
  const textOf = (...path: readonly string[]) =>
    tryToGet(() => readFileSync(resolve(workingDirectory(), folder, ...path), 'utf8'));
  // The instructor's own questions.csv, say with those of an exam, has neither settings nor our keys.
  const questions = [...new Set(['questions.csv', ...names])].filter(
    (name) =>
      (name.endsWith('.csv') && names.includes(name.replace(/\.csv$/, '-settings.json'))) ||
      (name === 'questions.csv' && /\bq[\da-f]{12}\b/.test(textOf(name) ?? '')),
  );
  // Nothing that a student hands in may become a decision.
  const quizzes = ['', ...names.map((name) => `${name}/`)]
    .filter((name) => name.toLowerCase() !== 'hand-ins/')
    .map((name) => `${name}quiz.json`)
    .filter((file) => textOf(file) !== undefined);
  const { files } = readTakenOver(folder);
  return [...questions, ...quizzes].filter((file) => !files.includes(file));
}

const Percentage = v.pipe(WholeNumber, v.minValue(0), v.maxValue(100));

/** How one assignment was graded. Its paths start at the questions file's folder. */
export type StoredAssignment = Omit<v.InferOutput<typeof StoredAssignment>, 'handIns'>;
const StoredAssignment = v.strictObject({
  /** The exercises' ids. An empty list stands for all. */
  only: readonlyList(FilledText),
  handIns: v.array(v.unknown()),
  seed: v.optional(WholeNumber),
  cap: v.optional(Percentage),
  /** The column in Canvas. */
  assignment: v.optional(v.string()),
  borrows: v.optional(v.literal(true)),
  /** If two of these files correct the same mark, the first one wins. */
  corrections: readonlyList(FilledText),
  /** Set for a resit, which only counts these tables of scores. */
  scores: v.optional(readonlyList(FilledText)),
});

const StoredSettings = v.strictObject({
  assignments: readonlyList(StoredAssignment),
  quizzes: readonlyList(
    v.strictObject({ exercise: FilledText, file: FilledText, counts: v.boolean() }),
  ),
});

const StoredVersions = v.strictObject({
  versions: readonlyList(v.strictObject({ about: FilledText, digest: v.string() })),
});

/** What lies beside a questions file. @throws UserError if one of those files is damaged */
export function readCompanions(questions: string) {
  const stem = questions.replace(/\.csv$/, '');
  const { assignments = [], quizzes = [] } =
    readMemoryFile(`${stem}-settings.json`, StoredSettings, MEND) ?? {};
  const { versions = [] } = readMemoryFile(`${stem}-versions.json`, StoredVersions, MEND) ?? {};
  return {
    assignments,
    quizzes,
    /** The digests of the corrected code, by the student's name, the exercise's id and any points. Empty for no code. */
    digests: new Map(versions.map(({ about, digest }) => [about, digest])),
    uploads: readRecord(`${stem}-uploads.json`).marks,
  };
}

export type StoredQuiz = v.InferOutput<typeof StoredQuiz>;
const StoredQuiz = v.strictObject({
  exercise: FilledText,
  /** Its share of the exercise's mark, in percent. */
  weight: Percentage,
  secret: v.string(),
  seed: v.optional(WholeNumber),
});

/** Undefined if the folder has no quiz. Its secret isn't needed, because the printed key is kept. @throws UserError if it's damaged */
export function readStoredQuiz(folder: string): StoredQuiz | undefined {
  return readMemoryFile(join(folder, 'quiz.json'), StoredQuiz, MEND);
}

/** The error for a file that the stored ones refer to. */
export function missingFileError(file: string): UserError {
  return new UserError(
    `Some of your decisions were in ${file}, which isn't there, so none are taken over.`,
    'copy it to that place, and run this again',
  );
}

const MEND = 'mend or restore that file, and run this again';
