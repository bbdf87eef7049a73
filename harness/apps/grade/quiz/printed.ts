// Reads the sheets and keys that a quiz's folder already has. Students may have sat them, and after an update the same
// secret can give other questions, so making a quiz again keeps them as they are.
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { UserError } from '../../../base/user-error.js';
import { Html } from '../../../web/html.ts';
import { workingDirectory } from '../../../workspace/exercises/typed-path.ts';

export const PAPER_FILES = { sheets: 'sheets.html', key: 'key.html' };

/** One student's parts of the two files. */
export interface PrintedPaper {
  readonly sheet: Html;
  readonly key: Html;
  /** A hash of the hand-in that they were made from. Keys of version 0.12 and earlier don't have it. */
  readonly handIn: string | undefined;
  /** Whether the sheet lists our solution, because the student's code gave no questions. */
  readonly isOurs: boolean;
}

/**
 * The papers in a folder, in their order, by the students' names as `escape` writes them.
 *
 * @throws UserError if the two files aren't about the same students
 */
export function readPrintedPapers(folder: string): Map<string, PrintedPaper> {
  const [sheetsFile, keyFile] = [join(folder, PAPER_FILES.sheets), join(folder, PAPER_FILES.key)];
  const [sheets, keys] = [readSections(sheetsFile), readSections(keyFile)];
  const papers = new Map<string, PrintedPaper>();
  for (const name of new Set([...sheets.keys(), ...keys.keys()])) {
    const [sheet, key] = [sheets.get(name), keys.get(name)];
    if (sheet === undefined || key === undefined)
      throw new UserError(
        `${key ? sheetsFile : keyFile} is missing or incomplete, and a new one might not match what you've printed.`,
        `restore it, or delete both ${PAPER_FILES.sheets} and ${PAPER_FILES.key} to make all sheets again`,
      );
    const handIn = /data-hand-in="(\w+)"/.exec(key.text)?.[1];
    const isOurs = key.text.includes('<b>These questions are about our solution');
    papers.set(name, { sheet, key, handIn, isOurs });
  }
  return papers;
}

/** A student's part runs from one section to the next, and begins with their name. Their own text can't contain a tag. */
function readSections(file: string): ReadonlyMap<string, Html> {
  const path = resolve(workingDirectory(), file);
  const page = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const [, ...parts] = page.replace('</html>', '').split(/(?=<section class="(?:front|answers)">)/);
  return new Map(
    parts.map((part) => [/<h\d[^>]*>([^<]*)/.exec(part)?.[1]?.trim() ?? '', new Html(part.trim())]),
  );
}
