// Reads and writes the small files in `.kata/` with which commands remember things, such as progress. Errors are
// ignored, because the kata has to work in a read-only checkout, too.
import { hash } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import type { GenericSchema, InferOutput } from 'valibot';
import { environment, printError } from '../../base/invocation.js';
import { STATE_DIR } from './paths.js';
import { writeAtomically } from './write-atomically.ts';
import { removeFile } from '../../base/platform/files.js';
import { tryToGet } from './try-to-get.ts';
import { parseJson } from '../../teaching/attempt/parse-json.ts';
import { wrap } from '../../engine/text/wrap.ts';

/** The text of a file in `.kata`. Undefined if there's none. */
export function readStateFile(name: string): string | undefined {
  return tryToGet(() => readFileSync(join(STATE_DIR, name), 'utf8'));
}

/** The contents of a JSON file in `.kata`. Undefined if it's missing or damaged. A damaged one is named, and put aside. */
export function rememberedJson<Schema extends GenericSchema>(
  name: string,
  schema: Schema,
): InferOutput<Schema> | undefined {
  const text = readStateFile(name);
  const { value, fault } = text === undefined ? {} : parseJson(text, schema);
  if (fault === undefined) return value;
  change(() => {
    const kept = `damaged-${hash('sha256', text!).slice(0, 6)}-${name}`;
    renameSync(join(STATE_DIR, name), join(STATE_DIR, kept));
    const sentence = `.kata/${name} is damaged: ${fault}. We go on without it, and have kept it as .kata/${kept}`;
    printError(`\n ${wrap(sentence, 78).join('\n ')}\n`);
  });
  return undefined;
}

/** Writes a file in `.kata` in one step, so that a kill leaves the old text or the new one. */
export function remember(name: string, text: string): void {
  change(() => {
    // If this is left over, recover.ts removes it.
    const draft = join(STATE_DIR, `unfinished-${process.pid}.txt`);
    mkdirSync(STATE_DIR, { recursive: true });
    writeAtomically(join(STATE_DIR, name), text, { draft });
  });
}

/** Removes a file in `.kata`. */
export function forget(name: string): void {
  change(() => removeFile(join(STATE_DIR, name)));
}

/** Changes `.kata`, except in the project's own tests. If `.kata` can't be written, everything still works. */
function change(how: () => void): void {
  if (environment()['KATA_FORGETS']) return;
  try {
    how();
  } catch {
    // The checkout may be read-only, or the disk full. Then nothing is remembered.
  }
}
