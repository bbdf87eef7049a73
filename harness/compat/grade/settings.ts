// The file that says how each assignment of a class is graded. Instructors may edit it. Its paths start at its own
// folder, so that a course's folder can move to another place or machine. In memory, they're absolute.
import { dirname, relative, resolve, sep } from 'node:path';
import {
  absentOr,
  isFilledText,
  type JsonShape,
  readMemoryFile,
  writeMemoryFile,
} from '../../apps/grade/record/json-file.ts';
import { workingDirectory } from '../../workspace/exercises/typed-path.ts';

export interface ClassSettings {
  readonly assignments: readonly AssignmentSettings[];
  /** A quiz is part of its exercise's mark, in whichever assignment that's graded. */
  readonly quizzes: readonly RememberedQuiz[];
}

/** The options of one assignment. Its exercises and its folder tell it from the others. */
export interface AssignmentSettings {
  /** The exercises' ids. Empty if it was graded without `--only`. */
  readonly only: readonly string[];
  /** Where the class's hand-ins were. */
  readonly handIns: readonly string[];
  readonly seed?: number | undefined;
  readonly cap?: number | undefined;
  /** The column in Canvas. */
  readonly assignment?: string | undefined;
  /** Set for a total or a part of other assignments, which takes from those whatever wasn't typed for itself. */
  readonly borrows?: true | undefined;
  /** If two of these files correct the same mark, the first one wins. */
  readonly corrections: readonly string[];
  /** Set for a resit, which only counts the tables of scores that were typed for it. */
  readonly scores?: readonly string[] | undefined;
}

/** The table of scores of a quiz, or of another mark from outside the tests. */
export interface RememberedQuiz {
  readonly exercise: string;
  readonly file: string;
  /** False if its sheets were made, but no run has named its scores yet. */
  readonly counts: boolean;
}

/** @throws UserError if the file is damaged */
export function readClassSettings(file: string): ClassSettings {
  const next = "mend that file, or delete it and give all of each assignment's options again";
  const saved = readMemoryFile<ClassSettings>(file, SHAPE, next);
  const folder = resolve(workingDirectory(), dirname(file));
  return mapPaths(saved ?? { assignments: [], quizzes: [] }, (path) => resolve(folder, path));
}

export function writeClassSettings(file: string, settings: ClassSettings): void {
  const folder = resolve(workingDirectory(), dirname(file));
  writeMemoryFile(
    file,
    mapPaths(settings, (path) => relative(folder, path).replaceAll(sep, '/')),
  );
}

function mapPaths(
  { assignments, quizzes }: ClassSettings,
  convert: (path: string) => string,
): ClassSettings {
  return {
    assignments: assignments.map((each) => ({
      ...each,
      handIns: each.handIns.map(convert),
      corrections: each.corrections.map(convert),
      scores: each.scores?.map(convert),
    })),
    quizzes: quizzes.map((each) => ({ ...each, file: convert(each.file) })),
  };
}

function isExerciseId(value: unknown): boolean {
  return isFilledText(value) && /^\d+-./.test(value);
}

function arePaths(value: unknown): boolean {
  return Array.isArray(value) && value.every(isFilledText);
}

const SHAPE: JsonShape = {
  assignments: {
    only: (ids) => Array.isArray(ids) && ids.every(isExerciseId),
    handIns: arePaths,
    seed: absentOr(Number.isSafeInteger),
    cap: absentOr((cap) => typeof cap === 'number' && cap >= 0 && cap <= 100),
    assignment: absentOr((title) => typeof title === 'string'),
    borrows: absentOr((borrows) => borrows === true),
    corrections: arePaths,
    scores: absentOr(arePaths),
  },
  quizzes: {
    exercise: isExerciseId,
    file: isFilledText,
    counts: (counts) => typeof counts === 'boolean',
  },
};

/** The files beside the questions file, in which older command lines remember things from one run to the next. */
export function memoryFilesOf(questions: string) {
  const stem = questions.replace(/\.csv$/i, '');
  return {
    settings: `${stem}-settings.json`,
    uploads: `${stem}-uploads.json`,
    versions: `${stem}-versions.json`,
  };
}
