// @ts-check
// Makes an update safe against crashes, with a write-ahead journal in `.kata/update/`. After `begin`, plan.js puts all
// new files into the journal. `commit` then writes the plan, and only after that does `carryOut` touch the checkout.
// Each of its steps is a rename that can be repeated, so if the update is killed, the next command finds the plan and
// finishes it. `end` removes the journal.
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { UserError } from '../base/user-error.js';
import { folderOf, nextNumber } from '../base/copies.js';
import { commitNamed, git } from '../base/git.js';
import { isRunning } from '../base/platform/signals.js';
import { inExercises, isAttempt } from './exercise-paths.js';
import { forgetPull, gitFolder } from './stuck.js';
import { copy, remove, removeFile } from '../base/platform/files.js';

/**
 * @typedef {object} Change What an update does to one file
 * @property {string} path
 * @property {string} was The digest of the file when the plan was made
 * @property {boolean} keeps Whether it's somebody's work, and has to be kept as a copy
 * @property {boolean} removes Whether the file is deleted, and not replaced
 *
 * @typedef {object} Plan All that an update will do, and what to tell people about it
 * @property {string} branch
 * @property {string | undefined} head Where the branch was
 * @property {string} commit Where the branch ends up
 * @property {readonly Change[]} changes
 * @property {readonly string[]} edited Exercises that stay as they are
 * @property {readonly string[]} healed Exercises that get their code back after a pull
 * @property {import('./news.js').News} news
 * @property {boolean} isNew Whether there was a new version at all
 * @property {string | undefined} withdrawn The version that they had, if a force push has taken it back
 * @property {string | undefined} copy The remote that was asked, if it's only a copy of the kata
 */

/** The folder in the journal that has the new files, under their paths in the checkout. */
export const FILES = 'files';

/** Begins the journal of an update, and returns its folder. @throws UserError if another one is running */
export function begin(/** @type {string} */ root) {
  const journal = takeOver(root);
  for (const name of readdirSync(journal)) if (name !== OWNER) remove(join(journal, name));
  return journal;
}

/** Writes the plan atomically. This is the commit point: from here on, the update is finished even after a crash. */
export function commit(/** @type {string} */ root, /** @type {Plan} */ plan) {
  const journal = journalOf(root);
  // The checkout's updater is about to be replaced, so the journal gets a copy. launch.js runs that if it finds a plan.
  copy(dirname(fileURLToPath(import.meta.url)), join(journal, 'setup'));
  copy(fileURLToPath(new URL('../base', import.meta.url)), join(journal, 'base'));
  const copies = folderOf(nextNumber(root));
  writeFileSync(join(journal, 'unfinished'), JSON.stringify({ ...plan, copies }), { flush: true });
  renameSync(join(journal, 'unfinished'), join(journal, PLAN));
}

export function hasPlan(/** @type {string} */ root) {
  return existsSync(join(journalOf(root), PLAN));
}

/**
 * Carries out the steps of the plan that aren't done yet, and moves the branch to the new commit.
 *
 * @returns {Plan & { readonly copies: string, readonly kept: readonly string[] }} the plan, the folder of copies, and
 *   the files that were kept there
 * @throws UserError if the plan is out of date
 */
export function carryOut(/** @type {string} */ root) {
  const journal = takeOver(root);
  /** @type {Plan & { copies: string }} */
  const plan = JSON.parse(readFileSync(join(journal, PLAN), 'utf8'));
  // Somebody has used git since, and moving the branch would drop their commits.
  if (![plan.head, plan.commit].includes(commitNamed(root, plan.branch))) {
    end(root);
    throw new UserError(
      'There are new commits since it stopped, so it has to begin again.',
      'npm run update',
    );
  }
  const copyOf = (/** @type {string} */ path) =>
    join(root, plan.copies, isAttempt(path) ? inExercises(path) : path);
  // The entry points go first, so that every later command finds the plan. Then come the removals, because new files
  // may need the names of old ones.
  const rank = (/** @type {Change} */ { path, removes }) =>
    ENTRY_POINTS.includes(path) ? ENTRY_POINTS.indexOf(path) : removes ? 2 : 3;
  for (const { path, was, keeps, removes } of plan.changes.toSorted((a, b) => rank(a) - rank(b))) {
    const [file, next] = [join(root, path), join(journal, FILES, path)];
    // An earlier, interrupted run has moved this file already.
    if (!removes && !existsSync(next)) continue;
    const now = digestOf(file);
    // Somebody has begun this exercise since the plan was made.
    if (now !== was && now !== NONE && isAttempt(path)) continue;
    if (now !== NONE && (keeps || now !== was)) {
      mkdirSync(dirname(copyOf(path)), { recursive: true });
      removeFile(join(journal, 'unfinished'));
      copy(file, join(journal, 'unfinished'));
      renameSync(join(journal, 'unfinished'), copyOf(path));
    }
    if (removes) {
      if (now !== NONE) removeWithFolders(file);
    } else {
      mkdirSync(dirname(file), { recursive: true });
      renameSync(next, file);
    }
  }
  git(root, ['update-ref', '-m', 'npm run update', plan.branch, plan.commit]);
  if (plan.branch !== 'HEAD') git(root, ['symbolic-ref', 'HEAD', plan.branch]);
  git(root, ['reset', '--quiet']);
  forgetPull(root);
  const kept = plan.changes.map(({ path }) => path).filter((path) => existsSync(copyOf(path)));
  return { ...plan, kept };
}

/** Removes the journal. The plan goes first, so that a crash can't leave a plan without its files. */
export function end(/** @type {string} */ root) {
  removeFile(join(journalOf(root), PLAN));
  remove(journalOf(root));
}

/** A hash of a file's contents, or `NONE` if there's no such file. */
export function digestOf(/** @type {string} */ file) {
  if (!existsSync(file) || !statSync(file).isFile()) return NONE;
  return createHash('sha256').update(readFileSync(file)).digest('hex');
}

/**
 * Makes this process the journal's owner, and returns the journal's folder. If an earlier update was killed, this also
 * removes the lock files that git left behind.
 *
 * @throws UserError if the earlier owner is still running
 */
function takeOver(/** @type {string} */ root) {
  const journal = journalOf(root);
  const owner = join(journal, OWNER);
  if (existsSync(owner) && !isOurs) {
    const pid = Number(readFileSync(owner, 'utf8'));
    const since = statSync(owner).mtimeMs;
    if (isRunning(pid) && Date.now() - since < LONGEST_MS)
      throw new UserError('An update is running in another window.', 'wait for it, then npm start');
    const folder = gitFolder(root);
    const refs = readdirSync(join(folder, 'refs'), { recursive: true, encoding: 'utf8' });
    const names = [...readdirSync(folder), ...refs.map((name) => join('refs', name))];
    for (const lock of names.filter((name) => name.endsWith('.lock')))
      removeFile(join(folder, lock));
    removeFile(join(journal, 'index.lock'));
  }
  mkdirSync(journal, { recursive: true });
  writeFileSync(owner, String(process.pid));
  isOurs = true;
  return journal;
}

let isOurs = false;

/** Removes a file, and the folders above it that this leaves empty. */
function removeWithFolders(/** @type {string} */ file) {
  removeFile(file);
  for (let folder = dirname(file); readdirSync(folder).length === 0; folder = dirname(folder))
    rmdirSync(folder);
}

function journalOf(/** @type {string} */ root) {
  return join(root, '.kata', 'update');
}

const PLAN = 'plan.json';
const OWNER = 'pid';
const NONE = 'no file';
const ENTRY_POINTS = ['harness/cli/launch.js', 'package.json'];
/** No update takes this long. So after this time, a process with the owner's id is some other program. */
const LONGEST_MS = 600_000;
