// What an assignment's record knows of its last run: the rules that decided everybody's marks, and whose work was there.
import { absentOr, isFilledText, type JsonShape } from './json-file.ts';

export interface LastRun {
  readonly exercises: readonly ExerciseRules[];
  /** In percent, so 100 is no cap. Undefined in a record of 0.14.0. */
  readonly cap?: number | undefined;
  /** The title of the column in Canvas, with its id once Canvas has given it one. */
  readonly column?: string | undefined;
  /** The ids in Moodle's worksheet, which gives a student another one in each assignment. */
  readonly participants?: readonly string[] | undefined;
  /** Work stays here after it has gone, because its answer in marks.csv is about that. */
  readonly works: readonly RecordedWork[];
  /** The keys of the questions about a change that the lecturer has accepted. */
  readonly accepted: readonly string[];
}

export interface ExerciseRules {
  readonly id: string;
  readonly of: number;
  readonly weight: number;
  /** How a score from outside the tests counts, such as `25% for a score of 20`. */
  readonly scale?: string | undefined;
}

/** The latest version of one exercise of one student. */
export interface RecordedWork {
  /** The id on the class list, or else the name. */
  readonly student: string;
  readonly id: string;
  /** A hash of the text that was judged. Undefined in a record of 0.14.0. */
  readonly code?: string | undefined;
  readonly tested: number;
  readonly seed?: number | undefined;
  /** Set once the lecturer has accepted that it's gone, along with another change. */
  readonly isGivenUp?: true | undefined;
}

export const LAST_RUN_SHAPE: JsonShape = {
  exercises: {
    id: isFilledText,
    of: Number.isFinite,
    weight: Number.isFinite,
    scale: absentOr(isFilledText),
  },
  cap: absentOr(Number.isFinite),
  column: absentOr(isFilledText),
  participants: absentOr((ids) => Array.isArray(ids) && ids.every(isFilledText)),
  works: {
    student: isFilledText,
    id: isFilledText,
    code: absentOr(isFilledText),
    tested: Number.isFinite,
    seed: absentOr(Number.isFinite),
    isGivenUp: absentOr((value) => value === true),
  },
  accepted: (keys) => Array.isArray(keys) && keys.every(isFilledText),
};
