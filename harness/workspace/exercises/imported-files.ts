// Finds the files on the disk that an attempt imports. teaching/attempt/own-files.ts says which names it may import.
// This file makes sure that such a name only ever leads to a plain file in the same folder.
import { type Dirent, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { formatBytes, LIMITS } from '../../teaching/attempt/limits.ts';
import { gatherFiles, type OwnFiles } from '../../teaching/attempt/own-files.ts';
import { savedText } from '../../teaching/attempt/saved-text.ts';
import { tryToGet } from '../system/try-to-get.ts';

export interface FilesOnDisk {
  readonly files: OwnFiles;
  /** The paths of the imported files that were read, by their names. */
  readonly paths: ReadonlyMap<string, string>;
  /** Why an imported file that's there wasn't read. */
  readonly unread: string | undefined;
}

/**
 * An exercise's file with those that it imports. Outside of its exercise's folder it has none, because the files beside
 * it may be other people's.
 *
 * @param code the text of the exercise's file
 */
export function readOwnFiles(
  path: string,
  code: string,
  mayImport = isInItsFolder(path),
): FilesOnDisk {
  const folder = dirname(path);
  const paths = new Map<string, string>();
  let entries: readonly Dirent[] | undefined;
  let unread: string | undefined;
  const files = gatherFiles({ name: basename(path), code }, (name) => {
    if (!mayImport) return undefined;
    // A Mac would also open `Tally.ts` for `tally.ts`, and the answer would then fail in `grade`.
    entries ??= tryToGet(() => readdirSync(folder, { withFileTypes: true })) ?? [];
    const entry = entries.find((each) => each.name.normalize() === name && !each.isDirectory());
    if (entry === undefined) return undefined;
    const file = join(folder, entry.name);
    const read = readPlainFile(file, entry);
    if (typeof read === 'string') {
      unread ??= `${name} ${read}`;
      return undefined;
    }
    paths.set(name, file);
    return savedText(read);
  });
  return { files, paths, unread };
}

/** An exercise's file as it's saved, with those that it imports. If it can't be read, its text is empty. */
export function readSavedFiles(path: string, mayImport?: boolean): FilesOnDisk {
  return readOwnFiles(path, tryToGet(() => savedText(readFileSync(path))) ?? '', mayImport);
}

/** The paths of the files that an exercise's file imports, by their names. None if it can't be read. */
export function importedPaths(path: string, mayImport?: boolean): ReadonlyMap<string, string> {
  return readSavedFiles(path, mayImport).paths;
}

/** The files that an exercise's file imports, exactly as they're saved, by their names. */
export function importedBytes(path: string): ReadonlyMap<string, Buffer> {
  return new Map(
    importedPaths(path)
      .entries()
      .map(([name, file]) => [name, readFileSync(file)]),
  );
}

/** Whether a file has the name of its folder, as an exercise's file has. */
export function isInItsFolder(path: string): boolean {
  return `${basename(dirname(path)).replace(/^\d\d-/, '')}.ts` === basename(path);
}

/** A file's bytes, or why it isn't read. A link could lead to a solution, and a device may have no end. */
function readPlainFile(path: string, entry: Dirent): Buffer | string {
  if (!entry.isFile()) return "is a link or a device, so it isn't read. Put the file itself there.";
  try {
    if (statSync(path).size <= LIMITS.attemptBytes) return readFileSync(path);
    return `has more than ${formatBytes(LIMITS.attemptBytes)}, so it isn't read.`;
  } catch (error) {
    return `can't be opened (${(error as NodeJS.ErrnoException).code}). Check its permissions.`;
  }
}
