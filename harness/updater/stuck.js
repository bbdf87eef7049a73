// @ts-check
// Reads the state of a checkout in which `git pull` may have stopped halfway: in a merge, in a rebase, or with an
// autostash that didn't apply. That happens when an attendee has edited an exercise whose stub has changed. The updater
// uses this to find their files as they were before the pull, and to remove conflict markers.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { commitNamed, git, gitKnows } from '../base/git.js';

/**
 * @typedef {object} GitState Where a checkout stands, also if `git pull` has stopped halfway
 * @property {string} branch What to move to the new version: the attendee's branch, or HEAD
 * @property {string | undefined} head Their last commit
 * @property {string | undefined} pulled The version that the pull was bringing, if it has stopped
 * @property {string | undefined} before A commit with their files as they were before that pull
 * @property {boolean} isHalfway Whether git is still waiting for somebody to finish it
 */

/** @returns {GitState} */
export function readGitState(/** @type {string} */ root) {
  const folder = gitFolder(root);
  const noted = (/** @type {string} */ file) =>
    existsSync(join(folder, file)) ? readFileSync(join(folder, file), 'utf8').trim() : undefined;
  const rebase = REBASES.find((name) => noted(`${name}/orig-head`) !== undefined);
  if (rebase !== undefined) {
    const [name, head, pulled, stash] = ['head-name', 'orig-head', 'onto', 'autostash'].map(
      (file) => noted(`${rebase}/${file}`),
    );
    const branch = name?.startsWith('refs/') ? name : 'HEAD';
    return { branch, head, pulled, before: stash ?? head, isHalfway: true };
  }
  const branch = gitKnows(root, 'symbolic-ref', '--quiet', 'HEAD') ?? 'HEAD';
  const head = commitNamed(root, 'HEAD');
  const pulled = commitNamed(root, 'MERGE_HEAD');
  if (pulled !== undefined)
    return { branch, head, pulled, before: noted('MERGE_AUTOSTASH') ?? head, isHalfway: true };
  const isHalfway = hasUnmerged(root);
  // If their edits didn't fit after the pull, git has kept them as its newest stash.
  const isAuto = gitKnows(root, 'stash', 'list', '-1', '--format=%gs') === 'autostash';
  const before = isAuto || isHalfway ? commitNamed(root, 'refs/stash') : undefined;
  return { branch, head, pulled: isHalfway ? head : undefined, before, isHalfway };
}

/** The `isHalfway` of `readGitState`, for commands that don't update. It starts two git processes instead of six. */
export function isPullHalfway(/** @type {string} */ root) {
  const folder = gitFolder(root);
  const notes = ['MERGE_HEAD', ...REBASES.map((name) => `${name}/orig-head`)];
  return notes.some((file) => existsSync(join(folder, file))) || hasUnmerged(root);
}

function hasUnmerged(/** @type {string} */ root) {
  return git(root, ['ls-files', '--unmerged']) !== '';
}

/** Ends a rebase that has stopped, and leaves the files alone. git moves an autostash to its list of stashes. */
export function forgetPull(/** @type {string} */ root) {
  const folder = gitFolder(root);
  if (REBASES.some((name) => existsSync(join(folder, name)))) git(root, ['rebase', '--quit']);
}

export function gitFolder(/** @type {string} */ root) {
  return git(root, ['rev-parse', '--absolute-git-dir']);
}

export function hasConflict(/** @type {string} */ text) {
  return text.search(CONFLICT) >= 0;
}

/**
 * Resolves each conflict in a text to the attendee's side. That's the first side after a merge, and the second after a
 * rebase or a stash, which the label of the last marker tells apart.
 */
export function ownSide(/** @type {string} */ text) {
  return text.replaceAll(CONFLICT, (_, first, second, label) =>
    /^Stashed changes|\(/.test(label) ? second : first,
  );
}

const CONFLICT = /^<{7} .*\r?\n([^]*?)(?:^\|{7}[^]*?)?^={7}\r?\n([^]*?)^>{7} (.*)\r?\n?/gm;
const REBASES = ['rebase-merge', 'rebase-apply'];
