// @ts-check
// Plans an update by a three-way comparison of whole files: the version that the checkout began with (`old`), the new
// version (`wanted`), and what's on disk. A file that the attendee hasn't touched is replaced, and an edited exercise
// stays as it is. Any other file that both sides changed is replaced, and theirs is kept as a copy. An exercise that
// `git pull` has mixed with our lines is "healed", which means that it gets the attendee's code back.
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { commitTree, fillIndex, git, gitKnows, linesOf, treeOf } from '../base/git.js';
import { digestOf, FILES } from './journal.js';
import { lineageOf, MERGE_SUBJECT, WITHDRAWN } from './lineage.js';
import { isAttempt } from './exercise-paths.js';
import { newsBetween } from './news.js';
import { forgetFetched } from './source.js';
import { hasConflict, ownSide } from './stuck.js';

/** @import { Tree } from '../base/git.js' */
/** @import { Change, Plan } from './journal.js' */

/**
 * Decides what becomes of each file, and writes the new ones into the journal. The checkout stays as it is.
 *
 * git would merge an edited exercise with its new stub, line by line. We never do: the tests only need its exports.
 *
 * @param {string} root
 * @param {string} journal
 * @param {import('./stuck.js').GitState} state
 * @param {import('./source.js').Fetched} fetched
 * @returns {Plan}
 */
export function planUpdate(root, journal, { branch, head, pulled, before, isHalfway }, fetched) {
  const index = { env: { GIT_INDEX_FILE: join(journal, 'index') } };
  const lineage = lineageOf(root, head, fetched.commit, fetched.tips, index);
  const { newest, common, old, withdrawn } = lineage;
  // A hand-out takes a commit without solutions instead of the fetched one, whose history has them.
  if (newest !== fetched.commit) forgetFetched(root);
  const [wanted, shared] = [treeOf(root, newest), treeOf(root, common)];
  // After a pull that has stopped: what it brought, their files before it, and what they had made those from.
  const [halfway, own] = [treeOf(root, pulled), treeOf(root, before)];
  const origin = treeOf(root, before && gitKnows(root, 'merge-base', before, newest));
  // Whoever has removed all solutions doesn't want the ones that have changed.
  const isRemoved = [...old.keys()].some(isSolution) && !existsSync(join(root, 'solutions'));
  const paths = [...new Set([...old.keys(), ...halfway.keys(), ...wanted.keys()])].filter(
    (path) => !(isRemoved && isSolution(path)),
  );
  const present = blobsIn(root, paths);
  const staged = isHalfway ? git(root, ['ls-files', '--stage', '-z']) : '';

  /** @type {Change[]} */
  const changes = [];
  /** @type {Map<string, { mode: string, blob: string }>} */
  const toWrite = new Map();
  /** @type {string[]} */
  const edited = [];
  /** @type {string[]} */
  const healed = [];
  const change = (/** @type {string} */ path, /** @type {Tree} */ from, keeps = false) => {
    const entry = from.get(path);
    if (entry !== undefined) toWrite.set(path, entry);
    changes.push({ path, was: digestOf(join(root, path)), keeps, removes: entry === undefined });
  };

  for (const path of paths) {
    const blob = present.get(path);
    const isIn = (/** @type {Tree} */ tree) => tree.get(path)?.blob === blob;
    // The file is missing, or is one of our versions, so it has no work of the attendee's.
    const isOurs =
      blob === undefined || [old, shared, wanted].some(isIn) || (pulled !== head && isIn(halfway));
    const text = isOurs ? '' : readFileSync(join(root, path), 'latin1');
    const isBroken = hasConflict(text);
    const isNew = old.get(path)?.blob !== wanted.get(path)?.blob;
    // The attendee had edited the file before the pull.
    const hadWork = own.has(path) && own.get(path)?.blob !== origin.get(path)?.blob;
    // What's on disk is the result of git's merge, with or without conflict markers.
    const isMergedByGit = isBroken || staged.includes(`${blob} 0\t${path}\0`);
    const isRestored = isAttempt(path) && hadWork && isMergedByGit && !isIn(own);
    if (isRestored && !hasNewLines(root, ownSide(text), path, [own, old, halfway, wanted])) {
      change(path, own, !isOurs);
      healed.push(path);
    } else if (isAttempt(path) && isBroken) {
      changes.push({ path, was: digestOf(join(root, path)), keeps: true, removes: false });
      mkdirSync(dirname(join(journal, FILES, path)), { recursive: true });
      writeFileSync(join(journal, FILES, path), ownSide(text), 'latin1');
      healed.push(path);
    } else if (isAttempt(path) && !isOurs) {
      edited.push(path);
    } else if (!isIn(wanted) && (isNew || isBroken || (isOurs && blob !== undefined))) {
      // The source may have been the attendee's after all, so a withdrawn exercise is kept as a copy.
      const isWithdrawn = withdrawn !== undefined && isAttempt(path) && !isIn(shared);
      change(path, wanted, !isOurs || isWithdrawn);
    }
  }

  fillIndex(root, toWrite, index);
  git(root, ['checkout-index', '--all', '--force', `--prefix=${join(journal, FILES)}/`], index);
  if (withdrawn !== undefined)
    git(root, ['update-ref', `refs/kata/withdrawn/${withdrawn}`, withdrawn]);
  // A second remote, their own, may have the withdrawn commit, and would refuse a push without it.
  const isDropped = head === withdrawn && linesOf(git(root, ['remote'])).length < 2;
  // The branch moves to the new version if it has no commits of its own, stays if it has that version, or gets a merge.
  const commit =
    head === undefined || isDropped || (head === common && withdrawn === undefined)
      ? newest
      : common === newest && withdrawn === undefined
        ? head
        : commitMerge(root, head, lineage, index);
  const folders = existsSync(join(root, 'exercises')) ? readdirSync(join(root, 'exercises')) : [];
  const news = newsBetween(old, wanted, [...edited, ...healed], folders);
  const isNew = commit !== head && (common !== undefined || changes.length > 0);
  return {
    branch,
    head,
    commit,
    changes,
    edited,
    healed,
    news,
    isNew,
    withdrawn,
    copy: fetched.copy,
  };
}

function isSolution(/** @type {string} */ path) {
  return path.startsWith('solutions/');
}

/** Whether somebody has written in a file since git merged it. Then an older version would take that away. */
function hasNewLines(
  /** @type {string} */ root,
  /** @type {string} */ text,
  /** @type {string} */ path,
  /** @type {readonly Tree[]} */ sources,
) {
  // Only ASCII, because the two are read in different encodings.
  const asciiLines = (/** @type {string} */ each) => each.replaceAll(/[^\n!-~]/g, '').split('\n');
  const blobs = sources.flatMap((tree) => tree.get(path)?.blob ?? []);
  const known = new Set(blobs.flatMap((blob) => asciiLines(git(root, ['cat-file', 'blob', blob]))));
  return asciiLines(text).some((line) => line !== '' && !known.has(line));
}

/**
 * Makes the merge commit of an update. It has the new version's files, except where the attendee's committed version
 * stays: in exercises that they edited, and in files that only they have changed.
 */
function commitMerge(
  /** @type {string} */ root,
  /** @type {string} */ head,
  /** @type {import('./lineage.js').Lineage} */ { newest, old, withdrawn },
  /** @type {import('../base/git.js').Asking} */ index,
) {
  const [own, wanted] = [treeOf(root, head), treeOf(root, newest)];
  const isRemoved = [...old.keys()].some(isSolution) && ![...own.keys()].some(isSolution);
  const files = new Map([...wanted].filter(([path]) => !(isRemoved && isSolution(path))));
  for (const path of new Set([...old.keys(), ...own.keys()])) {
    const [was, mine] = [old.get(path), own.get(path)];
    if (mine?.blob === was?.blob || (!isAttempt(path) && wanted.get(path)?.blob !== was?.blob))
      continue;
    if (mine === undefined) files.delete(path);
    else files.set(path, mine);
  }
  const trailer = withdrawn === undefined ? '' : `\n\n${WITHDRAWN}: ${withdrawn}`;
  return commitTree(root, files, [head, newest], `${MERGE_SUBJECT}${trailer}`, index);
}

/** The blob id that git would give each of these files as it is on disk. Line ends don't count. */
function blobsIn(/** @type {string} */ root, /** @type {readonly string[]} */ paths) {
  const there = paths.filter((path) =>
    lstatSync(join(root, path), { throwIfNoEntry: false })?.isFile(),
  );
  const input = there.map((path) => `${path}\n`).join('');
  const blobs = git(root, ['hash-object', '--stdin-paths'], { input }).split('\n');
  return new Map(there.map((path, i) => [path, blobs[i]]));
}
