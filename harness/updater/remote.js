// @ts-check
// What git remembers of the places that a checkout has fetched from. The updater reads refs and their reflogs to learn
// which versions a source has offered before, which reveals a force push, and whether a remote is only somebody's copy
// of the kata.
import { createHash } from 'node:crypto';
import { commitNamed, gitKnows, linesOf } from '../base/git.js';

/** @typedef {readonly [source: string, branch: string]} Source A remote, an address or a packed kata, and a branch there */

/** The URL of a remote. Undefined if git has no remote of that name. */
export function addressOf(/** @type {string} */ root, /** @type {string} */ remote) {
  return gitKnows(root, 'config', '--get', `remote.${remote}.url`);
}

/** The ref that follows a source. Its reflog has each version that was fetched from there. */
export function refOf(/** @type {string} */ root, /** @type {Source} */ [source, branch]) {
  const address = addressOf(root, source) ?? source;
  const digest = createHash('sha256').update(`${address} ${branch}`).digest('hex');
  return `refs/kata/sources/${digest.slice(0, 12)}`;
}

/** git's remote-tracking ref for a source. It only exists if the source is a remote. */
export function trackingRef(/** @type {Source} */ [source, branch]) {
  return `refs/remotes/${source}/${branch.replace('refs/heads/', '')}`;
}

/**
 * The commits that a source has offered so far. A source that the attendee pushes to gives none, because its commits
 * have their own work.
 */
export function tipsOf(/** @type {string} */ root, /** @type {Source} */ from) {
  if (wasPushedTo(root, from[0])) return [];
  return [refOf(root, from), trackingRef(from)].flatMap((ref) => {
    const logged = linesOf(gitKnows(root, 'log', '--walk-reflogs', '--format=%H', ref, '--'));
    // A clone begins no reflog, so its version is only what the first entry has replaced.
    const ends = [ref, `${ref}@{${logged.length}}`].flatMap(
      (name) => commitNamed(root, name) ?? [],
    );
    return [...logged, ...ends];
  });
}

/**
 * Whether a remote is somebody's copy, which doesn't get our new versions by itself: they push to it, or it was made
 * from a template, whose first commit has the whole kata. People call the original `upstream`.
 */
export function isCopy(/** @type {string} */ root, /** @type {string} */ remote) {
  if (remote === 'upstream') return false;
  const all = `--remotes=${remote}`;
  const firsts = gitKnows(root, 'rev-list', '--max-parents=0', '-i', '--grep=^Initial commit', all);
  const hasKata = (/** @type {string} */ commit) => gitKnows(root, 'ls-tree', commit, 'harness');
  return linesOf(firsts).some(hasKata) || wasPushedTo(root, remote);
}

function wasPushedTo(/** @type {string} */ root, /** @type {string} */ remote) {
  const refs = linesOf(
    gitKnows(root, 'for-each-ref', '--format=%(refname)', `refs/remotes/${remote}`),
  );
  if (refs.length === 0) return false;
  const log = gitKnows(root, 'log', '--walk-reflogs', '--format=%gs', ...refs, '--');
  return linesOf(log).includes('update by push');
}
