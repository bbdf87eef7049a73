// The files of each open question are copied into a folder next to the table of marks, so that nobody has to unpack an
// archive. The instructor may mend a copy there, or add the code from a PDF, and that becomes a further candidate.
// An answer in several files is copied as its joined text, and a file that it imports may be added beside that.
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { savedText } from '../../../teaching/attempt/saved-text.ts';
import { workingDirectory } from '../../../workspace/exercises/typed-path.ts';
import { save } from '../../../workspace/system/save.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import type { Way } from '../hand-ins/left-out.ts';
import { withOtherFiles } from './imported-files.ts';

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

/**
 * The files in a question's folder that aren't copies of these originals any more, or never were. Each is joined with
 * the files there that it imports. `main` is the name of the exercise's own file.
 */
export function changedCopies(
  sheet: string,
  key: string,
  originals: readonly Candidate[],
  main: string,
): readonly Candidate[] {
  const folder = folderOfCopies(sheet, key);
  const names = tryToGet(() => readdirSync(resolve(workingDirectory(), folder))) ?? [];
  const read = (name: string) =>
    tryToGet(() => readFileSync(resolve(workingDirectory(), folder, name)));
  const imported = new Set<string>();
  const files = names.toSorted().map((name) => {
    const bytes = read(name);
    let hasAdded = false;
    const joined = withOtherFiles(bytes ? savedText(bytes) : '', main, (other) => {
      const added = other !== name && names.includes(other) ? read(other) : undefined;
      if (added === undefined) return undefined;
      imported.add(other);
      hasAdded = true;
      return savedText(added);
    });
    return { name, content: hasAdded ? Buffer.from(joined) : bytes };
  });
  return files.flatMap(({ name, content }) => {
    if (imported.has(name)) return [];
    if (!content || originals.some((it) => it.read()?.equals(content))) return [];
    return { way: [folder, name], read: () => content, isMended: true } as const;
  });
}

/** The folder beside a table that has the files of the question with this key. */
export function folderOfCopies(sheet: string, key: string): string {
  return join(`${sheet.replace(/\.csv$/i, '')}-files`, key);
}
