// What an assignment's record knows of its last run: the rules that decided everybody's marks, and whose work was there.
import * as v from 'valibot';
import { FiniteNumber, FilledText, readonlyList } from '../../../teaching/attempt/parse-json.ts';

export type ExerciseRules = v.InferOutput<typeof ExerciseRules>;
const ExerciseRules = v.strictObject({
  id: FilledText,
  of: FiniteNumber,
  weight: FiniteNumber,
  /** How a score from outside the tests counts, such as `25% for a score of 20`. */
  scale: v.optional(FilledText),
});

/** The latest version of one exercise of one student. */
export type RecordedWork = v.InferOutput<typeof RecordedWork>;
const RecordedWork = v.strictObject({
  /** The id on the class list, or else the name. */
  student: FilledText,
  id: FilledText,
  /** A hash of the text that was judged. Undefined in a record of 0.14.0. */
  code: v.optional(FilledText),
  tested: FiniteNumber,
  seed: v.optional(FiniteNumber),
  /** Set once the lecturer has accepted that it's gone, along with another change. */
  isGivenUp: v.optional(v.literal(true)),
});

export type LastRun = v.InferOutput<typeof LastRun>;
export const LastRun = v.strictObject({
  exercises: readonlyList(ExerciseRules),
  /** In percent, so 100 is no cap. Undefined in a record of 0.14.0. */
  cap: v.optional(FiniteNumber),
  /** The title of the column in Canvas, with its id once Canvas has given it one. */
  column: v.optional(FilledText),
  /** The ids in Moodle's worksheet, which gives a student another one in each assignment. */
  participants: v.optional(readonlyList(FilledText)),
  /** Work stays here after it has gone, because its answer in marks.csv is about that. */
  works: readonlyList(RecordedWork),
  /** The keys of the questions about a change that the lecturer has accepted. */
  accepted: readonlyList(FilledText),
});

/** Canvas keeps a column's id when it's renamed, and a new column has none until the first import. */
export function isSameColumn(one: string | undefined, other: string | undefined): boolean {
  if (one === undefined || other === undefined) return true;
  const [id, otherId] = [one, other].map((title) => ASSIGNMENT_ID.exec(title)?.[0]);
  if (id && otherId) return id === otherId;
  return one.replace(ASSIGNMENT_ID, '') === other.replace(ASSIGNMENT_ID, '');
}

/** Ends the title of each assignment in Canvas's list. */
export const ASSIGNMENT_ID = / \(\d+\)$/;
