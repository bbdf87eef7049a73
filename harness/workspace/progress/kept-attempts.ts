// The backups in `.kata/attempts`. Whenever a command replaces a file that somebody has edited, the old file goes into
// a new numbered folder there, with the files that it imports. From there, `npm run restore` can bring them back.
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { gatherFiles } from '../../teaching/attempt/own-files.ts';
import { savedText } from '../../teaching/attempt/saved-text.ts';
import { pathBeside } from '../../teaching/attempt/split-attempt.ts';
import { type Exercise, exercisesAndOutages, numberOf } from '../exercises/catalog.ts';
import { importedPaths } from '../exercises/imported-files.ts';
import {
  CARRIED,
  COPIES,
  copyNumbers,
  folderOf,
  LEFT_OUT,
  nextNumber,
  PAGES_BACK,
} from '../../base/copies.js';
import { whoseCode } from './whose-code.ts';
import { ROOT } from '../system/paths.js';
import { removeFile } from '../../base/platform/files.js';

/** A file in `.kata/attempts`. */
export interface KeptFile {
  /** The name of its folder, `002`. Later copies have higher numbers. */
  readonly number: string;
  /** `01-lamport-clock/lamport-clock.ts` for an attempt's file, and for any other its path in the checkout. */
  readonly name: string;
  readonly path: string;
}

/** An attempt that was replaced. */
export interface KeptAttempt extends KeptFile {
  readonly exercise: Exercise;
}

/**
 * Moves a file from an exercise's folder to `.kata/attempts`. A copy could miss what an editor saves at that moment,
 * but moving is a single step.
 *
 * @param beside a kept file of the same attempt. Without one, or if the name is taken there, it gets a new folder
 */
export function keepFile(exercise: Exercise, name: string, beside?: KeptFile): void {
  const near = beside && pathBeside(beside.path, name);
  const path = near && !existsSync(near) ? near : join(newFolder(), exercise.id, name);
  try {
    mkdirSync(dirname(path), { recursive: true });
    renameSync(pathBeside(exercise.stub, name), path);
  } catch (error) {
    discard({ path });
    throw error;
  }
}

/** Removes a copy, and its folders unless there's more in them. */
export function discard({ path }: Pick<KeptFile, 'path'>): void {
  removeFile(path);
  for (const folder of [dirname(path), dirname(dirname(path))]) {
    try {
      rmdirSync(folder);
    } catch {
      // The folder has other files, so it stays.
    }
  }
}

/** All copies, the oldest first. */
export function listKeptFiles(): readonly KeptFile[] {
  return copyNumbers(ROOT).flatMap((number) =>
    readdirSync(join(ATTEMPTS, number), { recursive: true, encoding: 'utf8' })
      .filter((name) => ![CARRIED, LEFT_OUT, PAGES_BACK].includes(name))
      .map((name) => ({
        number,
        name: name.replaceAll('\\', '/'),
        path: join(ATTEMPTS, number, name),
      }))
      .filter(({ path }) => !lstatSync(path).isDirectory())
      .toSorted((a, b) => a.name.localeCompare(b.name)),
  );
}

/** The copies that are attempts at these exercises, the oldest first. */
export function keptAttempts(
  exercises: readonly Exercise[],
  files = listKeptFiles(),
): readonly KeptAttempt[] {
  return files.flatMap((copy) => {
    const exercise = exercises.find(({ id, file }) => copy.name === `${id}/${file}`);
    return exercise === undefined ? [] : [{ ...copy, exercise }];
  });
}

/** The kept files that are neither one of these attempts, nor imported by one. */
export function otherKeptFiles(
  files: readonly KeptFile[],
  attempts: readonly KeptAttempt[],
): readonly KeptFile[] {
  const parts = new Set(attempts.flatMap(({ path }) => [path, ...importedPaths(path).values()]));
  return files.filter(({ path }) => !parts.has(path));
}

/**
 * The files that a kept attempt imports. `update` only keeps the file that it changes, so the others are in the next
 * copy that has them, or else still in the exercise's folder.
 */
export function importedByCopy({
  exercise,
  number,
  path,
}: KeptAttempt): ReadonlyMap<string, Buffer> {
  const later = copyNumbers(ROOT).filter((each) => Number(each) >= Number(number));
  const folders = [...later.map((it) => join(ATTEMPTS, it, exercise.id)), dirname(exercise.stub)];
  const imported = new Map<string, Buffer>();
  gatherFiles({ name: exercise.file, code: savedText(readFileSync(path)) }, (name) => {
    const found = folders.map((folder) => join(folder, name)).find(isPlainFile);
    return found && savedText(imported.getOrInsert(name, readFileSync(found)));
  });
  return imported;
}

function isPlainFile(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false })?.isFile() ?? false;
}

/** The command that puts a kept attempt back. */
export function bringsBack({ exercise, number }: KeptAttempt): string {
  return `npm run restore ${numberOf(exercise)} ${number}`;
}

/** Lines that say where each copy is, and how to bring it back. */
export function offerRestore(files: readonly KeptFile[]): string {
  if (files.length === 0) return '';
  const kept = keptAttempts(exercisesAndOutages(), files);
  const whose = kept.map(whoseCode);
  const attempts = kept.map((each, i) => {
    const what =
      whose[i] === 'your code' ? 'To bring it back' : `That's ${whose[i]}. To bring it back`;
    const paths = [each.path, ...importedPaths(each.path).values()];
    return `${paths.map(pathLine).join('')}     ${what}: ${bringsBack(each)}\n`;
  });
  const others = otherKeptFiles(files, kept).map(
    ({ path }) => `${pathLine(path)}     ${IN_THE_WAY}\n`,
  );
  const lines = [...attempts, ...others];
  const yours = whose.every((each) => each === 'your code') ? ' of yours' : '';
  return ` We kept ${lines.length === 1 ? 'a copy' : 'copies'}${yours}:\n${lines.join('')}`;
}

function pathLine(path: string): string {
  return `   ${relative(ROOT, path)}\n`;
}

const IN_THE_WAY = 'A new file has taken its name. To see it, open it in your editor.';

/** Creates the next numbered folder. Commands that run at the same moment get different ones. */
function newFolder(): string {
  mkdirSync(ATTEMPTS, { recursive: true });
  for (let number = nextNumber(ROOT); ; number++) {
    const folder = join(ROOT, folderOf(number));
    try {
      mkdirSync(folder);
      return folder;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}

const ATTEMPTS = join(ROOT, COPIES);
