// Reads and writes a JSON file of `grade`, and says which field is wrong if somebody has damaged it. The schemas of
// these files are strict, because a misspelled setting would otherwise count as one that's left out.
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { GenericSchema, InferOutput } from 'valibot';
import { UserError } from '../../../base/user-error.js';
import { savedText } from '../../../teaching/attempt/saved-text.ts';
import { workingDirectory } from '../../../workspace/exercises/typed-path.ts';
import { save } from '../../../workspace/system/save.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { visible } from '../../../workspace/terminal/visible.ts';
import { parseJson } from '../../../teaching/attempt/parse-json.ts';

/** Undefined if there's no such file. @throws UserError with the advice `next`, if the file doesn't fit the schema */
export function readMemoryFile<Schema extends GenericSchema>(
  file: string,
  schema: Schema,
  next: string,
): InferOutput<Schema> | undefined {
  const path = resolve(workingDirectory(), file);
  if (!existsSync(path)) return undefined;
  const { value, fault } = parseJson(tryToGet(() => savedText(readFileSync(path))) ?? '', schema);
  if (fault === undefined) return value;
  throw new UserError(visible(`${file} is damaged, so nothing is graded: ${fault}.`), next);
}

export function writeMemoryFile(file: string, content: object): void {
  save(resolve(workingDirectory(), file), `${JSON.stringify(content, undefined, 2)}\n`, 'atomic');
}
