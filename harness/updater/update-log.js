// @ts-check
// Tells which updates a checkout has had. An update is carried out by the older version's code, so the new version
// learns of it from git's reflog, where every update leaves an entry.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The commit that the checkout had before each of its updates, the oldest first. */
export function commitsBeforeUpdates(/** @type {string} */ root) {
  const entries = textOf(join(root, '.git/logs/HEAD')).matchAll(UPDATE_IN_REFLOG);
  return [...entries].map(([, commit = '']) => commit);
}

/** Whether there has been an update since people's imports were last checked. */
export function hasUncheckedUpdate(/** @type {string} */ root) {
  const commit = commitsBeforeUpdates(root).at(-1);
  return commit !== undefined && commit !== textOf(join(root, CHECKED));
}

/** Records that people's imports have been checked since the last update. */
export function markUpdateChecked(/** @type {string} */ root) {
  mkdirSync(dirname(join(root, CHECKED)), { recursive: true });
  writeFileSync(join(root, CHECKED), commitsBeforeUpdates(root).at(-1) ?? '');
}

/** The text of a file, which is empty if there's no such file. */
export function textOf(/** @type {string} */ file) {
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

/** An update's line in the reflog. The group captures the commit before the update. */
const UPDATE_IN_REFLOG = /^(\w+) .*\tnpm run update$/gm;
/** The file with the commit before the last update that has been checked. */
const CHECKED = '.kata/checked-update';
