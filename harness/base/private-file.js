// @ts-check
import { git } from './git.js';

/** The name of the file beside a solution that has a lecturer's private guarantees, which students must not see. */
export const PRIVATE_FILE = 'private.test.ts';

/** Whether a clone of this commit would have private guarantees, even deleted ones. */
export function hasPrivateHistory(/** @type {string} */ folder, commit = 'HEAD') {
  const paths = `:(glob,icase)**/${PRIVATE_FILE}`;
  const search = ['rev-list', '-1', '--full-history', '--ignore-missing', commit, '--', paths];
  return git(folder, search) !== '';
}
