// @ts-check
import { realpathSync } from 'node:fs';

/**
 * The canonical spelling of a path: without symbolic links (such as /tmp on a Mac), and with the system's own slashes
 * and capitals. If no file is there, the path is returned as given.
 */
export function realPath(/** @type {string} */ path) {
  // The native version fails on some drives. The fallback works there, but only resolves links.
  for (const resolve of [realpathSync.native, realpathSync]) {
    try {
      return resolve(path);
    } catch {
      continue;
    }
  }
  return path;
}

/** Whether two paths lead to the same file or folder. */
export function isSamePath(/** @type {string} */ one, /** @type {string} */ other) {
  return realPath(one) === realPath(other);
}
