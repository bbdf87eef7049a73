// Reads and writes a JSON file of `grade`, and says which field is wrong if somebody has damaged it.
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { UserError } from '../../../base/user-error.js';
import { savedText } from '../../../teaching/attempt/saved-text.ts';
import { workingDirectory } from '../../../workspace/exercises/typed-path.ts';
import { save } from '../../../workspace/system/save.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { visible } from '../../../workspace/terminal/visible.ts';

/** For each field of an object, a test of its value. A field with a list of objects has their shape instead. */
export interface JsonShape {
  readonly [field: string]: ((value: unknown) => boolean) | JsonShape;
}

/** Undefined if there's no such file. @throws UserError with the advice `next`, if the file hasn't that shape */
export function readMemoryFile<Content>(
  file: string,
  shape: JsonShape,
  next: string,
): Content | undefined {
  const path = resolve(workingDirectory(), file);
  if (!existsSync(path)) return undefined;
  const content: unknown = tryToGet(() => JSON.parse(savedText(readFileSync(path))));
  const fault = content === undefined ? "it can't be read as JSON" : findFault(content, shape);
  if (fault === undefined) return content as Content;
  throw new UserError(visible(`${file} is damaged, so nothing is graded: ${fault}.`), next);
}

export function writeMemoryFile(file: string, content: object): void {
  save(resolve(workingDirectory(), file), `${JSON.stringify(content, undefined, 2)}\n`, 'atomic');
}

/** The test of a field that holds one object. */
export function hasShape(shape: JsonShape): (value: unknown) => boolean {
  return (value) => findFault(value, shape) === undefined;
}

function findFault(object: unknown, shape: JsonShape, place = ''): string | undefined {
  const fields: Record<string, unknown> = Object(object);
  for (const [field, expected] of Object.entries(shape)) {
    const value = fields[field];
    const isRight = typeof expected === 'function' ? expected(value) : Array.isArray(value);
    if (!isRight)
      return `'${field}'${place} ${value === undefined ? 'is missing' : `can't be ${JSON.stringify(value).slice(0, MAX_QUOTED)}`}`;
    if (typeof expected === 'function') continue;
    const fault = (value as unknown[])
      .map((entry, nth) => findFault(entry, expected, ` in entry ${nth + 1} of '${field}'${place}`))
      .find(Boolean);
    if (fault) return fault;
  }
  // A misspelled setting would otherwise count as one that's left out.
  const unknown = Object.keys(fields).find((field) => !Object.hasOwn(shape, field));
  return unknown === undefined ? undefined : `'${unknown}'${place} is unknown`;
}

/** In characters, since a field may hold a whole class. */
const MAX_QUOTED = 200;

export function isFilledText(value: unknown): value is string {
  return typeof value === 'string' && value !== '';
}

export function absentOr(isRight: (value: unknown) => boolean): (value: unknown) => boolean {
  return (value) => value === undefined || isRight(value);
}
