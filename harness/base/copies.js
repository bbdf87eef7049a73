// @ts-check
// Where replaced work is kept. Before a command such as `reset` or `update` overwrites a file that somebody has edited,
// it copies the file into a numbered folder, such as `.kata/attempts/003/`. This file names and numbers those folders.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

/** The folder that has the numbered folders of copies, from the root of a checkout. */
export const COPIES = '.kata/attempts';

/** Marks a folder of copies whose additions to our files, such as people's own tests, have been carried over. */
export const CARRIED = '.carried';
/** Marks a folder of copies whose pages have been put back into `docs/`. */
export const PAGES_BACK = '.pages-back';
/** A file in a folder of copies that says what couldn't be carried over. Each command prints it. */
export const LEFT_OUT = 'left-out.txt';

/** The names of the folders of copies, such as `003`, the oldest first. */
export function copyNumbers(/** @type {string} */ root) {
  try {
    return readdirSync(join(root, COPIES), { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && /^\d{1,9}$/.test(entry.name))
      .map(({ name }) => name)
      .toSorted((a, b) => Number(a) - Number(b));
  } catch {
    return [];
  }
}

/** The next copy gets this number, or a higher one. */
export function nextNumber(/** @type {string} */ root) {
  return Number(copyNumbers(root).at(-1) ?? 0) + 1;
}

/** The path of the folder of copies with this number, from the root of a checkout. */
export function folderOf(/** @type {number} */ number) {
  return `${COPIES}/${String(number).padStart(3, '0')}`;
}
