// The files of each open question are copied into a folder next to the table of marks, so that nobody has to unpack an
// archive. The instructor may mend a copy there, or add the code from a PDF, and that becomes a further candidate.
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { workingDirectory } from '../../../workspace/exercises/typed-path.ts';
import { save } from '../../../workspace/system/save.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import type { Way } from '../hand-ins/left-out.ts';

/** A file that may be the attempt at an exercise. */
export interface Candidate {
  readonly way: Way;
  /** Undefined if it can't be read, or is too large. */
  read(): Buffer | undefined;
  readonly isMended?: true;
}

/** Copies the files of the question with this key. Returns their folder, or '' if there are none. */
export function copyFiles(sheet: string, key: string, files: readonly Candidate[]): string {
  if (files.length === 0) return '';
  const folder = folderOfCopies(sheet, key);
  // Even if no file can be copied, the instructor needs a place for their own version.
  mkdirSync(resolve(workingDirectory(), folder), { recursive: true });
  for (const [nth, { way, read }] of files.entries()) {
    const content = read();
    const name = basename(way.at(-1) ?? '').replaceAll(/[^\p{L}\p{N}.-]+/gu, '_');
    const path = resolve(workingDirectory(), folder, `${nth + 1}-${name.slice(-80)}`);
    // An earlier copy may have been mended.
    if (content && !existsSync(path)) save(path, content);
  }
  return folder;
}

/** The files in a question's folder that aren't copies of these originals any more, or never were. */
export function changedCopies(
  sheet: string,
  key: string,
  originals: readonly Candidate[],
): readonly Candidate[] {
  const folder = folderOfCopies(sheet, key);
  const names = tryToGet(() => readdirSync(resolve(workingDirectory(), folder))) ?? [];
  return names.toSorted().flatMap((name) => {
    const content = tryToGet(() => readFileSync(resolve(workingDirectory(), folder, name)));
    if (!content || originals.some(({ read }) => read()?.equals(content))) return [];
    return { way: [folder, name], read: () => content, isMended: true } as const;
  });
}

/** The folder beside a table that has the files of the question with this key. */
export function folderOfCopies(sheet: string, key: string): string {
  return join(`${sheet.replace(/\.csv$/i, '')}-files`, key);
}
