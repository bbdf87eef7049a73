// JSON from a disk, a browser's storage or a network goes through a valibot schema here, and is typed from then on.
import * as v from 'valibot';
import type { Verdict } from '../../engine/checks/verdict.ts';

/** The checked value, or else which field is wrong, as in `'mark' in entry 2 of 'marks' is missing`. */
export type CheckedJson<Value> =
  | { readonly value: Value; readonly fault?: undefined }
  | { readonly value?: undefined; readonly fault: string };

export function parseJson<Schema extends v.GenericSchema>(
  text: string,
  schema: Schema,
): CheckedJson<v.InferOutput<Schema>> {
  const json = v.pipe(v.string(), v.parseJson(), schema);
  const { success, output, issues } = v.safeParse(json, text, { abortEarly: true });
  return success ? { value: output } : { fault: describeIssue(issues[0]) };
}

function describeIssue({ type, path, input, expected }: v.BaseIssue<unknown>): string {
  if (type === 'parse_json') return "it can't be read as JSON";
  const names = (path ?? []).map(({ key }) =>
    typeof key === 'number' ? `entry ${key + 1} of` : `'${String(key)}' in`,
  );
  const field =
    names
      .toReversed()
      .join(' ')
      .replace(/ (in|of)$/, '') || 'it';
  if (expected === 'never') return `${field} is unknown`;
  if (input === undefined) return `${field} is missing`;
  return `${field} can't be ${JSON.stringify(input).slice(0, MAX_QUOTED)}`;
}

export function readonlyList<Item extends v.GenericSchema>(item: Item) {
  return v.pipe(v.array(item), v.readonly());
}

export const FilledText = v.pipe(v.string(), v.nonEmpty());
/** JSON can spell infinity as 1e999, which `v.number()` alone accepts. */
export const FiniteNumber = v.pipe(v.number(), v.finite());
export const WholeNumber = v.pipe(v.number(), v.safeInteger());
export const Count = v.pipe(WholeNumber, v.minValue(0));
export const SentVerdict = v.picklist<Verdict[]>([
  'holds',
  'violated',
  'not decided',
  'to do',
  'error',
]);

/** In characters, since a field may hold a whole class. */
const MAX_QUOTED = 200;
