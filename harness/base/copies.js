// @ts-check
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

/** Work that a command has replaced is kept here, in folders with numbers. From the root of a checkout. */
export const COPIES = '.kata/attempts';

/** A file in such a folder: what people had added to our files has been carried over from there. */
export const CARRIED = '.carried';
/** A file in such a folder: its pages are back in `docs/`. */
export const PAGES_BACK = '.pages-back';
/** A file in such a folder: what couldn't be carried over. Each command prints it. */
export const LEFT_OUT = 'left-out.txt';

/** The names of those folders, the oldest first. */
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

/** From the root of a checkout. */
export function folderOf(/** @type {number} */ number) {
  return `${COPIES}/${String(number).padStart(3, '0')}`;
}
