// One interface for files and folders, so that the search for hand-ins treats the disk and the inside of an archive
// alike. This file implements it for the disk, and archive.ts for archives.
import { closeSync, lstatSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { UNREADABLE } from './left-out.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { LIMITS } from '../../../teaching/attempt/limits.ts';

/** A file or a folder, on the disk or in an archive. Its functions throw an error that says why they can't. */
export interface Item {
  readonly name: string;
  /** Only on the disk. */
  readonly path?: string;
  readonly isLink?: boolean;
  /** In bytes, unpacked. */
  readonly size: number;
  /** Only for a folder. */
  readonly list?: (() => readonly Item[]) | undefined;
  /** Reads the file's content. With a `length`, only so many bytes from its start are needed. */
  read(length?: number): Buffer;
  /** Only for a file in a ZIP, where `read` only has what this has unpacked before. If that fails, `read` says why. */
  unpack?(length?: number): Promise<void>;
  /** Only for a large file in a ZIP: the temporary file that `unpack` has made of it. */
  unpackedAt?(): string | undefined;
  /** Only for a file that stands for many, which are past a limit together: why none of them is read. */
  readonly refusal?: string;
}

export function itemAt(path: string): Item {
  const stats = tryToGet(() => statSync(path));
  const size = stats?.size ?? 0;
  const names = () => tryToGet(() => readdirSync(path)) ?? refuseItem(UNREADABLE);
  return {
    name: basename(path),
    path,
    size,
    isLink: tryToGet(() => lstatSync(path).isSymbolicLink()) ?? false,
    list: stats?.isDirectory() ? () => names().map((name) => itemAt(join(path, name))) : undefined,
    read(length = size) {
      const file =
        (stats?.isFile() && tryToGet(() => openSync(path, 'r'))) || refuseItem(UNREADABLE);
      const bytes = Buffer.alloc(length);
      const end = tryToGet(() => readSync(file, bytes));
      closeSync(file);
      return bytes.subarray(0, end ?? refuseItem(UNREADABLE));
    },
  };
}

/** A folder's items, sorted by name, without hidden files and the folders that can't hold a student's work. */
export function itemsIn(folder: Item | undefined): readonly Item[] {
  const items = folder?.list?.().filter(({ name }) => !NO_WORK.test(name)) ?? [];
  return items.toSorted((a, b) => (a.name < b.name ? -1 : Number(a.name > b.name)));
}

/** Gets a folder's files ready to be read. Of one that can't be an attempt or a list, the start is enough to tell its format. */
export async function unpackFiles(items: readonly Item[]): Promise<void> {
  for (const item of items) {
    const isText = item.size <= LIMITS.attemptBytes && TEXT.test(item.name);
    await item.unpack?.(isText ? undefined : START_BYTES);
  }
}

/** Throws an error whose message completes the sentence "… isn't graded: …" for the instructor. */
export function refuseItem(why: string): never {
  throw new Error(why);
}

/** How deeply folders may be nested. It's far beyond any hand-in, and stops an archive that's made to fill the stack. */
export const MAX_LEVELS = 100;
/** So many bytes at the start of a file are enough to tell its format. A tar file needs the most, a whole block. */
export const START_BYTES = 512;
const TEXT = /\.(?:[mc]?ts|tsx|txt|json|csv)$/i;
/** `__MACOSX` has the same folders as the archive that it came with, but no code. */
const NO_WORK = /^(\.|node_modules$|__MACOSX$)/;
