// Files that come without their exercise's folder, or in a ZIP, are copied into a temporary folder of attempts. That
// folder is gone when the command ends, so messages and stored failures have to name the originals.
import { dirname, join } from 'node:path';
import { save } from '../system/save.ts';
import { makeTemporaryFolder } from '../system/temporary-folder.ts';

export interface AttemptToCopy {
  /** Its path in the new folder. */
  readonly path: string;
  readonly content: string | Uint8Array;
  /** Where people can find it. */
  readonly original: string;
}

/** Makes a folder of attempts. `source` is the file, the folder or the ZIP that the user has named. */
export function copyAttempts(source: string, attempts: readonly AttemptToCopy[]): string {
  const folder = makeTemporaryFolder();
  originals.set(folder, source);
  for (const { path, content, original } of attempts) {
    save(join(folder, path), content);
    originals.set(join(folder, path), original);
  }
  return folder;
}

/**
 * What a folder of attempts, or a file in it, was copied from. For a file that such a folder lacks, it's the folder's
 * original. Any other path is its own original.
 */
export function originalOf(path: string): string {
  return originals.get(path) ?? originals.get(dirname(dirname(path))) ?? path;
}

const originals = new Map<string, string>();
