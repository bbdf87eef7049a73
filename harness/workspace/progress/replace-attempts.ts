// Replaces attendees' files for `reset`, `catch-up` and `restore`, without ever losing their work. The plan that it
// writes first serves as a write-ahead log, from which recover.ts clears up if the command is killed.
import {
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import * as v from 'valibot';
import { UserError } from '../../base/user-error.js';
import { nextNumber } from '../../base/copies.js';
import { type Exercise } from '../exercises/catalog.ts';
import { blankOf } from '../exercises/blank.ts';
import { stubInGit } from '../exercises/stub-in-git.ts';
import { splitFiles } from '../../teaching/attempt/own-files.ts';
import { savedText } from '../../teaching/attempt/saved-text.ts';
import { pathBeside } from '../../teaching/attempt/split-attempt.ts';
import { importedPaths } from '../exercises/imported-files.ts';
import {
  discard,
  keepFile,
  type KeptAttempt,
  keptAttempts,
  type KeptFile,
  listKeptFiles,
} from './kept-attempts.ts';
import { forgetGreenSteps } from './green-steps.ts';
import { forgetFailure } from './last-failure.ts';
import { ROOT, STATE_DIR } from '../system/paths.js';
import { remove, removeFile } from '../../base/platform/files.js';
import { tryToGet } from '../system/try-to-get.ts';
import { readonlyList, parseJson } from '../../teaching/attempt/parse-json.ts';

/** New content for the file that an attendee edits. */
export interface Replacement {
  readonly exercise: Exercise;
  /** In a text, line endings don't count. Bytes are put in place exactly. A joined text becomes its files. */
  readonly source: string | Buffer;
  /** The files that it imports, by their names. */
  readonly imported?: ReadonlyMap<string, Buffer>;
}

/** All files of a replacement by their names, with the exercise's own first. */
interface NewAttempt {
  readonly exercise: Exercise;
  readonly files: ReadonlyMap<string, string | Buffer>;
}

export interface Replaced {
  readonly kept: readonly KeptFile[];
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
  /** By an exercise's id: the files that go into the copy besides its own. */
  toKeep: v.optional(v.record(v.string(), readonlyList(v.string()))),
});

/**
 * Replaces attempts and keeps them. It can be killed at any moment, because of the order of its steps:
 *
 * 1. It writes the new files into `.kata/unfinished-<pid>`, and then its plan.
 * 2. It moves each attempt's files to `.kata/attempts`, and links the new ones into their place. Neither can be half
 *    done for a file. The exercise's own file goes first and comes last, so it's missing while the others are mixed.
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
  const toWrite = replacements
    .map(splitReplacement)
    .filter(({ exercise, files }) =>
      files.entries().some(([name, source]) => !has(pathBeside(exercise.stub, name), source)),
    );
  const changed = toWrite.map(({ exercise }) => exercise);
  const folder = join(STATE_DIR, `unfinished-${process.pid}`);
  const toKeep = Object.fromEntries(toWrite.map((each) => [each.exercise.id, namesToKeep(each)]));
  const plan = { command, ids: changed.map(({ id }) => id), firstCopy: nextNumber(ROOT), toKeep };
  try {
    if (toWrite.length > 0) prepare(folder, plan, toWrite);
    for (const exercise of changed) {
      do {
        if (existsSync(exercise.stub)) keepFile(exercise, exercise.file);
      } while (!placeNewFiles(folder, plan, exercise));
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

function splitReplacement({ exercise, source, imported = new Map() }: Replacement): NewAttempt {
  const parts = splitFiles(typeof source === 'string' ? source : savedText(source), exercise.file);
  const files = parts.map(({ name, code }) => [name, parts.length > 1 ? code : source] as const);
  return { exercise, files: new Map([...files, ...imported]) };
}

/** The files that the present attempt imports, and any other whose name the new one needs. */
function namesToKeep({ exercise: { stub, file }, files }: NewAttempt): readonly string[] {
  const imported = importedPaths(stub)
    .values()
    .map((path) => basename(path));
  const inTheWay = files.keys().filter((it) => it !== file && existsSync(pathBeside(stub, it)));
  return [...new Set([...imported, ...inTheWay])];
}

function prepare(folder: string, plan: ReplacementPlan, toWrite: readonly NewAttempt[]): void {
  for (const { exercise, files } of toWrite)
    for (const [name, source] of files) {
      const isMain = name === exercise.file;
      const path = isMain
        ? join(folder, exercise.id)
        : join(importedFolder(folder, exercise), name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, source, { flush: true });
    }
  writeFileSync(join(folder, PLAN), JSON.stringify(plan), { flush: true });
}

/**
 * Reads a command's plan. Undefined if it's missing or cut off: then the command had changed nothing yet, or had
 * finished.
 */
export function planIn(folder: string): ReplacementPlan | undefined {
  return tryToGet(() => parseJson(readFileSync(join(folder, PLAN), 'utf8'), ReplacementPlan).value);
}

/**
 * Completes an exercise whose own file is gone. It keeps the old attempt's other files, and puts the new ones in place,
 * with the exercise's own file last. So as long as that is missing, this can be done again.
 *
 * @returns false if the exercise has its own file already: somebody may have saved it just now
 */
export function placeNewFiles(folder: string, plan: ReplacementPlan, exercise: Exercise): boolean {
  const { id, stub } = exercise;
  const kept = () => keptFor(plan, [exercise]);
  for (const name of plan.toKeep?.[id] ?? []) {
    const isKept = kept().some(({ path }) => existsSync(pathBeside(path, name)));
    if (!isKept && existsSync(pathBeside(stub, name))) keepFile(exercise, name, kept().at(-1));
  }
  const imported = importedFolder(folder, exercise);
  for (const name of existsSync(imported) ? readdirSync(imported) : []) {
    const [from, to] = [join(imported, name), pathBeside(stub, name)];
    while (!placeNewFile(from, to) && !has(to, readFileSync(from)))
      keepFile(exercise, name, kept().at(-1));
  }
  return placeNewFile(join(folder, id), stub);
}

/** False if there's a file already. */
function placeNewFile(from: string, to: string): boolean {
  mkdirSync(dirname(to), { recursive: true });
  try {
    // Unlike renaming, this never replaces a file.
    linkSync(from, to);
  } catch {
    if (existsSync(to)) return false;
    // USB sticks and some shared folders have no links.
    renameSync(from, to);
  }
  return true;
}

/** Where a command's folder has the files that a new attempt imports. */
function importedFolder(folder: string, { id }: Exercise): string {
  return join(folder, `${id}.imported`);
}

/** Discards the new copies that are unchanged stubs, and returns the other files that were kept. */
export function sortOut(
  plan: ReplacementPlan,
  exercises: readonly Exercise[],
): readonly KeptFile[] {
  const all = keptFor(plan, exercises);
  const stubs = keptAttempts(exercises, all).filter(isStub);
  for (const each of stubs) discard(each);
  return all.filter(({ path }) => !stubs.some((stub) => stub.path === path));
}

/** Removes a command's folder. The plan goes first, because it mustn't outlive the files that it needs. */
export function close(folder: string): void {
  if (!existsSync(folder)) return;
  if (existsSync(join(folder, PLAN))) removeFile(join(folder, PLAN));
  remove(folder);
}

/** Puts the kept files back, and removes the new ones. A file that has been saved since stays. */
function undo(plan: ReplacementPlan, { exercise, files }: NewAttempt): void {
  const kept = keptFor(plan, [exercise]);
  const wasThere = [exercise.file, ...(plan.toKeep?.[exercise.id] ?? [])];
  for (const name of new Set([...wasThere, ...files.keys()].toReversed())) {
    const path = pathBeside(exercise.stub, name);
    const newest = kept.findLast((each) => basename(each.path) === name);
    const isNew = files.has(name) && has(path, files.get(name)!);
    if (newest !== undefined && (isNew || !existsSync(path))) {
      renameSync(newest.path, path);
      discard(newest);
    } else if (isNew && !wasThere.includes(name)) removeFile(path);
  }
}

/** The files that a command has moved out of these exercises' folders. */
function keptFor(
  { firstCopy }: ReplacementPlan,
  exercises: readonly Exercise[],
): readonly KeptFile[] {
  return listKeptFiles().filter(
    ({ number, name }) =>
      Number(number) >= firstCopy && exercises.some(({ id }) => name.startsWith(`${id}/`)),
  );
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
