// Up to version 0.15.0, a class could be graded without an assignment's folder. Its decisions were then stored in a
// questions file with several companions, and in a folder for each quiz. This file finds and reads those.
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { UserError } from '../../../../base/user-error.js';
import { workingDirectory } from '../../../../workspace/exercises/typed-path.ts';
import { tryToGet } from '../../../../workspace/system/try-to-get.ts';
import { itemAt, itemsIn } from '../../hand-ins/item.ts';
import { absentOr, isFilledText, readMemoryFile } from '../../record/json-file.ts';
import { readRecord } from '../../record/uploads.ts';

/** An assignment's list of the files that it has taken over, so that a cell which is emptied afterwards stays empty. */
export const TAKEN_OVER = 'taken-over.json';

export interface TakenOver {
  /** From the assignment's folder on. */
  readonly files: readonly string[];
  /** A sentence about each decision that couldn't be taken over. */
  readonly leftOut: readonly string[];
}

/** @throws UserError if the list is damaged */
export function readTakenOver(folder: string): TakenOver {
  const shape = { files: areTexts, leftOut: areTexts };
  return (
    readMemoryFile<TakenOver>(join(folder, TAKEN_OVER), shape, MEND) ?? { files: [], leftOut: [] }
  );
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

/** How one assignment was graded. Its paths start at the questions file's folder. */
export interface StoredAssignment {
  /** The exercises' ids. An empty list stands for all. */
  readonly only: readonly string[];
  readonly seed?: number;
  readonly cap?: number;
  /** The column in Canvas. */
  readonly assignment?: string;
  /** If two of these files correct the same mark, the first one wins. */
  readonly corrections: readonly string[];
  /** Set for a resit, which only counts these tables of scores. */
  readonly scores?: readonly string[];
}

interface StoredSettings {
  readonly assignments: readonly StoredAssignment[];
  readonly quizzes: readonly { readonly exercise: string; readonly file: string }[];
}

/** What lies beside a questions file. @throws UserError if one of those files is damaged */
export function readCompanions(questions: string) {
  const stem = questions.replace(/\.csv$/, '');
  const { assignments = [], quizzes = [] } =
    readMemoryFile<StoredSettings>(`${stem}-settings.json`, SETTINGS, MEND) ?? {};
  const { versions = [] } =
    readMemoryFile<{ versions: readonly { about: string; digest: string }[] }>(
      `${stem}-versions.json`,
      { versions: { about: isFilledText, digest: isText } },
      MEND,
    ) ?? {};
  return {
    assignments,
    quizzes,
    /** The digests of the corrected code, by the student's name, the exercise's id and any points. Empty for no code. */
    digests: new Map(versions.map(({ about, digest }) => [about, digest])),
    uploads: readRecord(`${stem}-uploads.json`).marks,
  };
}

export interface StoredQuiz {
  readonly exercise: string;
  /** Its share of the exercise's mark, in percent. */
  readonly weight: number;
  readonly seed?: number;
}

/** Undefined if the folder has no quiz. Its secret isn't needed, because the printed key is kept. @throws UserError if it's damaged */
export function readStoredQuiz(folder: string): StoredQuiz | undefined {
  const shape = {
    exercise: isFilledText,
    weight: isPercentage,
    secret: isText,
    seed: absentOr(Number.isSafeInteger),
  };
  return readMemoryFile<StoredQuiz>(join(folder, 'quiz.json'), shape, MEND);
}

/** The error for a file that the stored ones refer to. */
export function missingFileError(file: string): UserError {
  return new UserError(
    `Some of your decisions were in ${file}, which isn't there, so none are taken over.`,
    'copy it to that place, and run this again',
  );
}

function isText(value: unknown): boolean {
  return typeof value === 'string';
}

function areTexts(value: unknown): boolean {
  return Array.isArray(value) && value.every(isFilledText);
}

function isPercentage(value: unknown): boolean {
  return Number.isInteger(value) && Number(value) >= 0 && Number(value) <= 100;
}

const SETTINGS = {
  assignments: {
    only: areTexts,
    handIns: Array.isArray,
    seed: absentOr(Number.isSafeInteger),
    cap: absentOr(isPercentage),
    assignment: absentOr(isText),
    borrows: absentOr((borrows) => borrows === true),
    corrections: areTexts,
    scores: absentOr(areTexts),
  },
  quizzes: {
    exercise: isFilledText,
    file: isFilledText,
    counts: (it: unknown) => typeof it === 'boolean',
  },
};
const MEND = 'mend or restore that file, and run this again';
