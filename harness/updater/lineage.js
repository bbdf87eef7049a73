// @ts-check
// Finds out which version of the kata a checkout has. An update needs that as the base of a three-way comparison, to
// tell the attendee's edits from our changes. Usually the base is git's merge base. The harder cases are a version that
// a force push has withdrawn, a repository that shares no commit with ours, and a hand-out, which must not get the
// solutions.
import { commitTree, git, gitKnows, isAncestor, linesOf, treeOf } from '../base/git.js';
import { isForInstructors, isForStudents } from '../base/hand-out-files.js';
import { isAttempt } from './exercise-paths.js';

/** @import { Asking, Tree } from '../base/git.js' */

/**
 * @typedef {object} Lineage How a checkout and the new version are related
 * @property {string} newest The commit to bring
 * @property {string | undefined} common The last commit that both have
 * @property {Tree} old Our files in the version that the checkout has. What differs from them is the attendee's
 * @property {string | undefined} withdrawn That version, if a force push has taken it back
 */

/**
 * Finds the base of the three-way comparison. git's merge base isn't enough: after a force push it's too old, and a
 * repository from a template has none.
 *
 * @param {string} root
 * @param {string | undefined} head
 * @param {string} fetched
 * @param {readonly string[]} tips the commits that earlier fetches from this source have brought
 * @param {Asking} index an index to build commits in
 * @returns {Lineage}
 */
export function lineageOf(root, head, fetched, tips, index) {
  if (head === undefined)
    return { newest: fetched, common: undefined, old: new Map(), withdrawn: undefined };
  const common = gitKnows(root, 'merge-base', head, fetched);
  const hasSolutions = (/** @type {string} */ commit) =>
    git(root, ['ls-tree', commit, 'solutions']) !== '';
  if (common === undefined && !hasSolutions(head) && hasSolutions(fetched))
    return forHandOut(root, head, fetched, index);
  const withdrawn = withdrawnFrom(root, head, fetched, tips);
  const base = withdrawn ?? common;
  const old = base === undefined ? nearestVersion(root, head, fetched) : treeOf(root, base);
  return { newest: fetched, common, old, withdrawn };
}

/** Whether HEAD includes this commit of the kata, or the copy of it without solutions that a hand-out gets. */
export function hasVersion(/** @type {string} */ root, /** @type {string} */ commit) {
  return (
    isAncestor(root, commit, 'HEAD') || readTrailers(root, 'HEAD', WITHOUT_ANSWERS).has(commit)
  );
}

/**
 * The newest commit in the checkout's history that came from the source, but that the source no longer has. Commits
 * that an earlier update has recorded as withdrawn don't count.
 */
function withdrawnFrom(
  /** @type {string} */ root,
  /** @type {string} */ head,
  /** @type {string} */ newest,
  /** @type {readonly string[]} */ tips,
) {
  const settled = [...readTrailers(root, head, WITHDRAWN).keys()].map((commit) => `^${commit}`);
  const input = `${[...tips, `^${newest}`, ...settled].join('\n')}\n`;
  const gone = new Set(linesOf(git(root, ['rev-list', '--ignore-missing', '--stdin'], { input })));
  return linesOf(git(root, ['rev-list', '--topo-order', head])).find((each) => gone.has(each));
}

/** The files of the version in `newest`'s history that differs least from `head`. Of equal ones, the oldest. */
function nearestVersion(
  /** @type {string} */ root,
  /** @type {string} */ head,
  /** @type {string} */ newest,
) {
  const own = treeOf(root, head);
  const options = ['--first-parent', '-m', '--root', '--raw', '--no-abbrev', '--no-renames', '-z'];
  const log = git(root, ['log', '--reverse', '--format=%x01%H', ...options, newest]);
  const commits = log.split('\x01').slice(1);
  // `distance` is the number of files that differ from the checkout's, up to a constant. Each commit's diff adjusts it.
  let [distance, least, nearest] = [0, Infinity, ''];
  for (const commit of commits) {
    for (const [, from, to, path = ''] of commit.matchAll(/ (\w+) (\w+) \w\0([^\0]+)/g)) {
      const isOwn = (blob = '') =>
        own.has(path) ? own.get(path)?.blob === blob : !/[^0]/.test(blob);
      distance += Number(isOwn(from)) - Number(isOwn(to));
    }
    if (distance < least) [least, nearest] = [distance, commit];
  }
  const tree = treeOf(root, /^\w+/.exec(nearest)?.[0]);
  if (nearest !== commits[0]) return tree;
  // The oldest commit is nearest, so the checkout may be older than this whole history. A file that it never had in
  // this version is left out of the base, and so counts as changed by both sides.
  const first = treeOf(root, linesOf(git(root, ['rev-list', '--max-parents=0', head])).at(-1));
  const isKnown = (/** @type {string} */ path, /** @type {string} */ blob) =>
    [own, first].some((each) => (isAttempt(path) ? each.has(path) : each.get(path)?.blob === blob));
  return new Map([...tree].filter(([path, { blob }]) => isKnown(path, blob)));
}

/**
 * The lineage for a hand-out. A kata that came without solutions must get none, not even in its history. So instead of
 * the fetched commit, it merges a commit without parents. That has the files that are known to be for students, and
 * those that the hand-out has already, such as what its instructor has included.
 *
 * @returns {Lineage}
 */
function forHandOut(
  /** @type {string} */ root,
  /** @type {string} */ head,
  /** @type {string} */ fetched,
  /** @type {Asking} */ index,
) {
  const earlier = readTrailers(root, head, WITHOUT_ANSWERS);
  const [last] = earlier.values();
  const old = last === undefined ? nearestVersion(root, head, fetched) : treeOf(root, last);
  const same = earlier.get(fetched);
  if (same !== undefined)
    return { newest: same, common: same, old: treeOf(root, same), withdrawn: undefined };
  const [own, all] = [treeOf(root, head), [...treeOf(root, fetched)]];
  const isSolution = (/** @type {string} */ path) => /^solutions\/\d\d-([^/]+)\/\1\.ts$/.test(path);
  const solutions = new Set(all.filter(([path]) => isSolution(path)).map(([, { blob }]) => blob));
  const files = new Map(
    all
      .filter(([path]) => isForStudents(path) || (own.has(path) && !isForInstructors(path)))
      // An attempt gets its stub below.
      .filter(([path, { blob }]) => isAttempt(path) || !solutions.has(blob)),
  );
  for (const [path, { mode }] of files) {
    const blob = isAttempt(path) && stubOf(root, fetched, path);
    if (blob) files.set(path, { mode, blob });
  }
  const message = `Take the kata without its solutions\n\n${WITHOUT_ANSWERS}: ${fetched}`;
  const newest = commitTree(root, files, [], message, index);
  return { newest, common: undefined, old, withdrawn: undefined };
}

/**
 * The blob of an exercise's stub. An instructor may have committed an answer over it, so this takes the newest version
 * of the file in which each step is still to do.
 */
function stubOf(
  /** @type {string} */ root,
  /** @type {string} */ commit,
  /** @type {string} */ path,
) {
  const solution = gitKnows(root, 'show', `${commit}:${path.replace('exercises', 'solutions')}`);
  const steps = [...(solution ?? '').matchAll(/TODO (\d+)/g)].map(([, step]) => `todo('${step}'`);
  const stub = linesOf(git(root, ['rev-list', '--full-history', commit, '--', path])).find(
    (each) => {
      const text = gitKnows(root, 'show', `${each}:${path}`);
      return text !== undefined && steps.every((step) => text.includes(step));
    },
  );
  return stub && git(root, ['rev-parse', `${stub}:${path}`]);
}

/**
 * Reads a trailer such as `Kata-Withdrawn: <commit>` from the messages in a history. Maps each commit that's named to
 * the commit whose message names it, the newest first.
 */
function readTrailers(
  /** @type {string} */ root,
  /** @type {string} */ head,
  /** @type {string} */ key,
) {
  const log = git(root, ['log', '--topo-order', `--grep=^${key}: `, '--format=%H %B', head]);
  const found = log.matchAll(new RegExp(`^(\\w{40,}) [^]*?^${key}: (\\w+)`, 'gm'));
  return new Map([...found].map(([, commit = '', named = '']) => [named, commit]));
}

/**
 * The trailer with which an update's merge names a withdrawn commit. That commit stays in the history, and mustn't be
 * the base again.
 */
export const WITHDRAWN = 'Kata-Withdrawn';
/** The trailer with which a commit for a hand-out names the full version that it was made from. */
const WITHOUT_ANSWERS = 'Kata-Without-Answers';
/** The subject of an update's merge, in every release. */
export const MERGE_SUBJECT = 'Update the kata';
