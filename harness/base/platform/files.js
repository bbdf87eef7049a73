// @ts-check
// File operations that work the same on Linux, macOS and Windows. The harness uses these instead of Node's own rmSync,
// cpSync and ftruncateSync, which fail on Windows, each in its own way.
import {
  closeSync,
  copyFileSync,
  fsyncSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  rmdirSync,
  statSync,
  truncateSync,
  unlinkSync,
} from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * Removes a file or a whole folder, if it's there, and follows no link. On Windows, the rmSync of Node 24.12 silently
 * does nothing if the path has an umlaut.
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

/**
 * Copies a file or a whole folder, and makes the folders above it. A link is copied as what it leads to. On Windows,
 * the cpSync of Node 22 and 24.13 ends the process if a path has an umlaut.
 */
export function copy(/** @type {string} */ from, /** @type {string} */ to) {
  const isFolder = statSync(from).isDirectory();
  mkdirSync(isFolder ? to : dirname(to), { recursive: true });
  if (!isFolder) return copyFileSync(from, to);
  for (const name of readdirSync(from)) copy(join(from, name), join(to, name));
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
