import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CodeFile, formatHeading } from '../../teaching/attempt/move-code.ts';
import { importsIn } from '../../teaching/carry/imports.ts';
import { ROOT } from '../system/paths.js';
import { type Exercise, exercises } from './catalog.ts';
import { unwrittenStub } from './stub-in-git.ts';

/**
 * The code that receives a carried log in project 22: what the stub says about clients, and a store that's still to be
 * written. Other exercises have none, because there the attendee's own file receives what's carried.
 */
export function storeOnALog(exercise: Exercise): string | undefined {
  if (exercise.id !== '22-key-value-store') return undefined;
  const stub = new CodeFile(unwrittenStub(exercise).replaceAll('\r\n', '\n'));
  const path = join(ROOT, exercise.folder, 'checks/store-on-a-log.ts');
  const store = new CodeFile(readFileSync(path, 'utf8').replaceAll('\r\n', '\n'));
  const imports = importsIn(store);
  return [
    store.textOf(imports.slice(0, 1)),
    formatHeading("Given: what the store's clients say and hear"),
    stub.textOf(['Request', 'Answer', 'MAX_BYTES'].flatMap((name) => stub.named(name) ?? [])),
    store.without(imports).trim(),
  ].join('\n\n');
}

/** All given code that carrying brings into project 22: that of the store, and that of exercise 11. */
export function givenWithCarriedLog(exercise: Exercise): string | undefined {
  const store = storeOnALog(exercise);
  if (store === undefined) return undefined;
  const log = exercises().find(({ id }) => id === '11-replicated-log');
  const stub = log ? unwrittenStub(log) : '';
  // Without git, that stub is the attendee's own answer.
  return stub.includes('todo(') ? `${stub}\n${store}` : store;
}
