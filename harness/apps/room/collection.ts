// What a folder of collected attempts says about itself. attempts.ts writes it, and `npm run grade` reads it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { parse } from 'csv-parse/sync';
import { removeFormulaGuards } from '../../workspace/system/csv.ts';
import { type CheckedJson, readonlyList, parseJson } from '../../teaching/attempt/parse-json.ts';
import { savedText } from '../../teaching/attempt/saved-text.ts';
import { tryToGet } from '../../workspace/system/try-to-get.ts';

export type Absent = v.InferOutput<typeof Absent>;
const Absent = v.object({
  /** The person's id, which is a digest of their secret key. The key itself isn't stored, because the folder may be passed on. */
  who: v.optional(v.string(), ''),
  name: v.string(),
  /** The points that their own laptop counted, by exercise. */
  points: v.optional(v.record(v.string(), v.number()), {}),
});

export type Collected = v.InferOutput<typeof Collected>;
const Collected = v.object({
  ...Absent.entries,
  folder: v.pipe(v.string(), v.regex(/^p\d/)),
  /** Whether the folder has the code that their laptop had when the room last heard of it. */
  isDone: v.optional(v.boolean(), false),
  /** The files that were too long to send when this person last handed in. */
  tooLong: v.optional(readonlyList(v.string())),
  /** For somebody who has been merged: the ids of the laptops that have handed in, in the order of their files' numbers. */
  laptops: v.optional(readonlyList(v.string())),
  /** For somebody who has been merged: the points of each laptop's files, by its id. `points` has the best of these. */
  pointsByLaptop: v.optional(v.record(v.string(), v.record(v.string(), v.number()))),
});

/** The contents of the file `COLLECTION`. */
export type Collection = v.InferOutput<typeof Collection> & { readonly absent: readonly Absent[] };
const Collection = v.object({
  /** The exercises for which the clock ran. */
  taught: readonlyList(v.string()),
  people: readonlyList(Collected),
  /** Who was in the room while the instructor collected, and has handed in nothing. */
  absent: v.optional(readonlyList(Absent)),
});

export const COLLECTION = 'room.json';
export const TABLE = 'room.csv';

/** Reads a folder's room.json, or says what's wrong with it. Undefined if there's no such file. */
export function readCollection(folder: string): CheckedJson<Collection> | undefined {
  const text = tryToGet(() => savedText(readFileSync(join(folder, COLLECTION))));
  if (text === undefined) return undefined;
  const { value, fault } = parseJson(text, Collection);
  if (fault !== undefined) return { fault };
  return { value: { ...value, absent: value.absent ?? absentInTable(folder) } };
}

/** The people who handed in nothing. Older releases list them only in room.csv, as rows without a folder. */
function absentInTable(folder: string): readonly Absent[] {
  const rows = tryToGet(() => parse(savedText(readFileSync(join(folder, TABLE))))) ?? [];
  return rows.flatMap(([name, ownFolder]) =>
    name && ownFolder === '' ? { who: '', name: removeFormulaGuards(name), points: {} } : [],
  );
}
