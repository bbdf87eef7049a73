// Replaces attendees' files for `reset`, `catch-up` and `restore`, without ever losing their work. The plan that it
// writes first serves as a write-ahead log, from which recover.ts clears up if the command is killed.
import { existsSync, linkSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as v from 'valibot';
import { UserError } from '../../base/user-error.js';
import { nextNumber } from '../../base/copies.js';
import { type Exercise } from '../exercises/catalog.ts';
import { blankOf } from '../exercises/blank.ts';
import { stubInGit } from '../exercises/stub-in-git.ts';
import { discard, keepAttempt, type KeptAttempt, keptAttempts } from './kept-attempts.ts';
import { forgetGreenSteps } from './green-steps.ts';
import { forgetFailure } from './last-failure.ts';
import { ROOT, STATE_DIR } from '../system/paths.js';
import { remove, removeFile } from '../../base/platform/files.js';
import { tryToGet } from '../system/try-to-get.ts';
import { readonlyList, parseJson } from '../../teaching/attempt/parse-json.ts';

/** New content for the file that an attendee edits. */
export interface Replacement {
  readonly exercise: Exercise;
  /** In a text, line endings don't count. Bytes are put in place exactly. */
  readonly source: string | Buffer;
}

export interface Replaced {
  readonly kept: readonly KeptAttempt[];
  readonly changed: readonly Exercise[];
}

/** What a command is about to do: `plan.json` in its folder, next to the new files. */
export type ReplacementPlan = v.InferOutput<typeof ReplacementPlan>;
const ReplacementPlan = v.object({
  /** As it's typed. */
  command: v.string(),
  /** The ids of the exercises. */
  ids: readonlyList(v.string()),
  /** Copies with a lower number were there before. */
  firstCopy: v.number(),
});

/**
 * Replaces attempts and keeps them. It can be killed at any moment, because of the order of its steps:
 *
 * 1. It writes the new files into `.kata/unfinished-<pid>`, and then its plan.
 * 2. It moves each attempt to `.kata/attempts`, and links the new file into its place. Neither can be half done.
 * 3. `tell` says where the copies are.
 * 4. It removes the plan. Until then, the next command finds it: see recover.ts.
 *
 * @throws UserError if one can't be kept or written. Then everything is as it was.
 */
export function replaceAttempts(
  replacements: readonly Replacement[],
  command: string,
  tell: (replaced: Replaced) => void,
): void {
  const toWrite = replacements.filter(({ exercise, source }) => !has(exercise.stub, source));
  const changed = toWrite.map(({ exercise }) => exercise);
  const folder = join(STATE_DIR, `unfinished-${process.pid}`);
  const plan = { command, ids: changed.map(({ id }) => id), firstCopy: nextNumber(ROOT) };
  try {
    if (toWrite.length > 0) prepare(folder, plan, toWrite);
    for (const exercise of changed) {
      do {
        if (existsSync(exercise.stub)) keepAttempt(exercise);
      } while (!placeNewFile(folder, exercise));
    }
  } catch (error) {
    for (const each of toWrite) undo(plan, each);
    close(folder);
    const { code = '', message } = error as NodeJS.ErrnoException;
    const cure = REFUSED.has(code) ? 'close the file and make it writable' : 'make room in .kata';
    throw new UserError(`${AS_IT_WAS}\n(${message})`, `${cure}, then ${command}`);
  }
  for (const { exercise } of replacements) {
    forgetFailure(exercise);
    forgetGreenSteps(exercise);
  }
  tell({ kept: sortOut(plan, changed), changed });
  close(folder);
}

function prepare(folder: string, plan: ReplacementPlan, toWrite: readonly Replacement[]): void {
  mkdirSync(folder, { recursive: true });
  for (const { exercise, source } of toWrite)
    writeFileSync(join(folder, exercise.id), source, { flush: true });
  writeFileSync(join(folder, PLAN), JSON.stringify(plan), { flush: true });
}

/**
 * Reads a command's plan. Undefined if it's missing or cut off: then the command had changed nothing yet, or had
 * finished.
 */
export function planIn(folder: string): ReplacementPlan | undefined {
  return tryToGet(() => parseJson(readFileSync(join(folder, PLAN), 'utf8'), ReplacementPlan).value);
}

/** Puts the new file in place. False if there's a file already: somebody may have saved it just now. */
export function placeNewFile(folder: string, { id, stub }: Exercise): boolean {
  mkdirSync(dirname(stub), { recursive: true });
  try {
    // Unlike renaming, this never replaces a file.
    linkSync(join(folder, id), stub);
  } catch {
    if (existsSync(stub)) return false;
    // USB sticks and some shared folders have no links.
    renameSync(join(folder, id), stub);
  }
  return true;
}

/** Discards the new copies that are unchanged stubs, and returns the others. */
export function sortOut(
  plan: ReplacementPlan,
  exercises: readonly Exercise[],
): readonly KeptAttempt[] {
  const all = keptFor(plan, exercises);
  const stubs = all.filter(isStub);
  for (const each of stubs) discard(each);
  return all.filter((each) => !stubs.includes(each));
}

/** Removes a command's folder. The plan goes first, because it mustn't outlive the files that it needs. */
export function close(folder: string): void {
  if (!existsSync(folder)) return;
  if (existsSync(join(folder, PLAN))) removeFile(join(folder, PLAN));
  remove(folder);
}

function undo(plan: ReplacementPlan, { exercise, source }: Replacement): void {
  const newest = keptFor(plan, [exercise]).at(-1);
  const wasSavedSince = existsSync(exercise.stub) && !has(exercise.stub, source);
  if (newest === undefined || wasSavedSince) return;
  renameSync(newest.path, exercise.stub);
  discard(newest);
}

function keptFor(
  { firstCopy }: ReplacementPlan,
  exercises: readonly Exercise[],
): readonly KeptAttempt[] {
  return keptAttempts(exercises).filter(({ number }) => Number(number) >= firstCopy);
}

/** Whether a copy is the unchanged stub or blank class. False if git doesn't know the stub. */
function isStub({ exercise, path }: KeptAttempt): boolean {
  const blank = blankOf(exercise);
  if (blank !== undefined && has(path, blank)) return true;
  return tryToGet(() => has(path, stubInGit(exercise, ''))) ?? false;
}

/** Whether a file has this content, by its bytes. Read as UTF-8, different files in UTF-16 or Latin-1 can be equal. */
function has(path: string, source: string | Buffer): boolean {
  const unix = (bytes: Buffer) => bytes.toString('latin1').replaceAll('\r\n', '\n');
  try {
    const bytes = readFileSync(path);
    if (typeof source !== 'string') return bytes.equals(source);
    return unix(bytes) === unix(Buffer.from(source));
  } catch {
    return false;
  }
}

const PLAN = 'plan.json';
const REFUSED = new Set(['EACCES', 'EBUSY', 'EPERM', 'EROFS']);
const AS_IT_WAS = "Your work couldn't be put aside, so everything is as it was.";
