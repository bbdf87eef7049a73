// @ts-check
// File operations that work the same on Linux, macOS and Windows.
import {
  closeSync,
  cpSync,
  fsyncSync,
  lstatSync,
  openSync,
  readdirSync,
  rmdirSync,
  truncateSync,
  unlinkSync,
} from 'node:fs';
import { join } from 'node:path';

/**
 * Removes a file or a whole folder, if it's there, and follows no link. Unlike rmSync, it goes file by file, so that the
 * tests of crash recovery see each state that a kill can leave.
 */
export function remove(/** @type {string} */ path) {
  unlessMissing(() => {
    if (!lstatSync(path).isDirectory()) return unlinkSync(path);
    for (const name of readdirSync(path)) remove(join(path, name));
    rmdirSync(path);
  });
}

/** Removes a file, if it's there. @throws if it's a folder, which may hold somebody's work */
export function removeFile(/** @type {string} */ path) {
  unlessMissing(() => unlinkSync(path));
}

/** Copies a file or a whole folder, and makes the folders above it. A link is copied as what it leads to. */
export function copy(/** @type {string} */ from, /** @type {string} */ to) {
  cpSync(from, to, { recursive: true, dereference: true });
}

/** Shortens a file. It takes a path, because Windows refuses to do it through a descriptor that appends. */
export function truncate(/** @type {string} */ path, /** @type {number} */ bytes) {
  truncateSync(path, bytes);
}

/** Makes a rename in this folder survive a power cut. Windows can't open a folder. */
export function syncFolder(/** @type {string} */ path) {
  if (process.platform === 'win32') return;
  const folder = openSync(path, 'r');
  fsyncSync(folder);
  closeSync(folder);
}

function unlessMissing(/** @type {() => void} */ act) {
  try {
    act();
  } catch (error) {
    const { code } = /** @type {NodeJS.ErrnoException} */ (error);
    if (code !== 'ENOENT' && code !== 'ENOTDIR') throw error;
  }
}
