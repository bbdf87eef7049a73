// Resolves `--from`, the option with which a command runs other code than that in this checkout's `exercises/`.
// Whatever was typed becomes a "folder of attempts", which has the layout `NN-name/name.ts`.
import {
  accessSync,
  constants,
  existsSync,
  openAsBlob,
  readdirSync,
  readFileSync,
  statSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { isSamePath } from '../../base/platform/real-path.js';
import { UserError } from '../../base/user-error.js';
import { hasDownloadName } from '../../teaching/attempt/download.ts';
import { type Exercise, exercises, hasSolutions, locatePath, numberOf } from './catalog.ts';
import { copyAttempts } from './copied-attempts.ts';
import { downloadedAttempts, isJsonDownload } from './downloaded-attempts.ts';
import { importedPaths } from './imported-files.ts';
import { needSolutions } from './solution.ts';
import { formatPath, fromFlag, workingDirectory, typedPath } from './typed-path.ts';

/**
 * The folder that holds somebody's `NN-name/` folders: `from` itself, its `exercises/` if it's a whole checkout,
 * or the folder above if it's one exercise's folder or file. Files that have no such folder are copied into one, and
 * so are those in a ZIP or a `my-kata.json`.
 *
 * @throws UserError if it isn't there, can't be read, or holds no exercise
 */
export async function attemptsFolder(from: string, workingFolder: string): Promise<string> {
  const path = typedPath(from, workingFolder);
  if (path === undefined) {
    if (/^(\.[\\/])?solutions\b/.test(from)) needSolutions();
    const what = from.endsWith('.ts') ? 'file' : 'folder';
    throw new UserError(`There is no ${what} ${resolve(workingFolder, from)}.`, nextCommand());
  }
  const isFolder = statSync(path).isDirectory();
  const whole = isFolder ? exercisesIn(path) : undefined;
  if (whole !== undefined) return whole;
  const download = downloadAt(path, isFolder);
  if (download !== undefined) return unpack(download);
  const place = locatePath(path);
  if (place !== undefined && place.folder === undefined)
    return folderFor(path, [[place.exercise, place.exercise.file, path]]);
  if (place?.folder !== undefined) {
    // Any other path below an exercise's folder would stand for a file that wasn't named.
    const own = join(place.folder, place.exercise.id);
    const attempt = join(own, place.exercise.file);
    if ([own, attempt].some((each) => isSamePath(each, path))) return place.folder;
    if (!isFolder && existsSync(attempt))
      throw new UserError(
        `${path} isn't an answer. The answer to ${numberOf(place.exercise)} is ${place.exercise.file}.`,
        `npm test ${numberOf(place.exercise)}${fromFlag(attempt)}`,
      );
  }
  if (isFolder) return folderFor(path, looseAttemptsIn(path));
  throw new UserError(
    `${basename(path)} isn't a folder, and isn't named like an exercise's file, such as lamport-clock.ts. If it's an answer, give it that name.`,
    nextCommand(),
  );
}

/**
 * The folder of attempts for a command's `--from`, if it has one.
 *
 * @param exercise the one that the command is about
 * @throws as `attemptsFolder` and `refuseOtherExercise` do
 */
export async function askedFolder(
  from: string | undefined,
  exercise?: Exercise,
): Promise<string | undefined> {
  if (from === undefined) return undefined;
  if (exercise !== undefined) refuseOtherExercise(from, exercise);
  return attemptsFolder(from, workingDirectory());
}

/** The exercise whose file or folder `from` names. Undefined for a checkout or a download, wherever those lie. */
export function exerciseNamedBy(from: string): Exercise | undefined {
  const path = typedPath(from, workingDirectory());
  if (path === undefined) return undefined;
  const isFolder = statSync(path).isDirectory();
  if ((isFolder && exercisesIn(path)) || downloadAt(path, isFolder)) return undefined;
  return locatePath(path)?.exercise;
}

/**
 * The folder of attempts around one exercise's file may have other answers too, which nobody has asked for.
 *
 * @throws UserError if `from` names the file or the folder of another exercise. It suggests `script` for that one.
 */
export function refuseOtherExercise(from: string, exercise: Exercise, script = 'npm test'): void {
  const named = exerciseNamedBy(from);
  if (named === undefined || named.id === exercise.id) return;
  throw new UserError(
    `${formatPath(from)} has no answer to ${numberOf(exercise)}, only to ${numberOf(named)}.`,
    `${script} ${numberOf(named)}${fromFlag(from)}`,
  );
}

/** An exercise's file in a folder of attempts, or else in this checkout. Outages may be in its `outages/`. */
export function attemptIn(folder: string | undefined, exercise: Exercise): string {
  const { id, file, stub } = exercise;
  if (folder === undefined) return stub;
  const [direct, below] = [join(folder, id, file), join(folder, 'outages', id, file)];
  return !existsSync(direct) && existsSync(dirname(below)) ? below : direct;
}

/** A folder's `exercises/`, or else the folder itself, if it has exercises' folders in it. */
function exercisesIn(folder: string): string | undefined {
  return [join(folder, 'exercises'), folder].find(
    (each) => existsSync(each) && foldersIn(each).some((name) => /^\d\d-/.test(name)),
  );
}

/** The path itself if it's a ZIP or a `my-kata.json`, or such a file that's alone in this folder. */
function downloadAt(path: string, isFolder: boolean): string | undefined {
  if (!isFolder) {
    const isDownload =
      /\.zip$/i.test(path) || isJsonDownload(basename(path), () => readFileSync(path));
    return isDownload ? path : undefined;
  }
  const [only = '', another] = visibleNamesIn(path);
  return hasDownloadName(only) && another === undefined ? join(path, only) : undefined;
}

async function unpack(download: string): Promise<string> {
  reading(download, () => accessSync(download, constants.R_OK));
  try {
    const found = await downloadedAttempts(download, await openAsBlob(download));
    const attempts = [...found].map(([path, content]) => {
      return { path, content, original: join(download, path) };
    });
    return copyAttempts(download, attempts);
  } catch (error) {
    if (error instanceof UserError) throw error;
    throw new UserError(`${download} can't be used: ${(error as Error).message}.`, nextCommand());
  }
}

function visibleNamesIn(folder: string): readonly string[] {
  return readdirSync(folder).filter((name) => !name.startsWith('.'));
}

/** One of an answer's files, with the name that it needs in its exercise's folder. */
type LooseFile = readonly [Exercise, name: string, path: string];

/** @throws UserError unless the folder has nothing but answers' files, since anything else may be another person's */
function looseAttemptsIn(folder: string): readonly LooseFile[] {
  const names = visibleNamesIn(folder);
  const sent = exercises().filter(({ file }) => names.includes(file));
  if (sent[0] === undefined)
    throw new UserError(`${folder} doesn't have any exercises in it.`, nextCommand());
  const files = sent.flatMap((each) => {
    const path = join(folder, each.file);
    const paths = [[each.file, path] as const, ...importedPaths(path, true)];
    return paths.map((named): LooseFile => [each, ...named]);
  });
  if (new Set(files.map(([, , path]) => path)).size === names.length) return files;
  throw new UserError(
    `${folder} has other files too, so name the one that you mean.`,
    `npm test -- --from ${formatPath(join(folder, sent[0].file))}`,
  );
}

function folderFor(source: string, files: readonly LooseFile[]): string {
  const copies = files.map(([{ id }, name, original]) => {
    const content = reading(original, () => readFileSync(original));
    return { path: join(id, name), content, original };
  });
  return copyAttempts(source, copies);
}

function foldersIn(folder: string): readonly string[] {
  return reading(folder, () => {
    accessSync(folder, constants.R_OK | constants.X_OK);
    const entries = readdirSync(folder, { withFileTypes: true });
    return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  });
}

function reading<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch {
    throw new UserError(`${path} can't be read. Check its permissions.`, nextCommand());
  }
}

function nextCommand(): string {
  return hasSolutions() ? 'npm test -- --from solutions' : 'npm test';
}
