// @ts-check
// Chooses where a checkout gets new versions from, and fetches the newest one. A source is a git remote, a URL or a
// path of a repository, or a "packed kata": a tarball from `npm pack`, which has the history as a git bundle. A source
// that somebody names on the command line is remembered in git's config.
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../base/user-error.js';
import { withProgress } from '../base/progress.js';
import { askGit, git, gitKnows, isAncestor, linesOf, reasonIn } from '../base/git.js';
import { npm } from '../base/npm.js';
import { addressOf, isCopy, refOf, tipsOf } from './remote.js';
import { remove } from '../base/platform/files.js';

/** In a packed kata, this file has all commits. */
export const BUNDLE = '.kata/kata.bundle';

/** @import { Source } from './remote.js' */

/**
 * @typedef {object} Fetched
 * @property {string} commit The newest version
 * @property {readonly string[]} tips What its source has offered before
 * @property {string} [copy] That source, if it's only a copy of the kata
 */

/**
 * Where a checkout gets new versions from: a remote of git's and its branch, or what was named last. In a fork, people
 * call the original `upstream`.
 *
 * @returns {Source | undefined}
 */
export function sourceOf(/** @type {string} */ root) {
  const setting = (/** @type {string} */ name) => gitKnows(root, 'config', '--get', name);
  const branch = gitKnows(root, 'symbolic-ref', '--quiet', '--short', 'HEAD');
  const [remote, merge] = ['remote', 'merge'].map((key) => setting(`branch.${branch}.${key}`));
  const [only, ...more] = linesOf(gitKnows(root, 'remote'));
  const names = ['upstream', remote, 'origin', more.length === 0 ? only : undefined];
  const named = names.find((name) => name !== undefined && addressOf(root, name));
  const remembered = setting(SETTING);
  const isReplaced = (/** @type {string} */ name) =>
    remembered !== undefined &&
    (isCopy(root, name) || setting(INSTEAD_OF) === addressOf(root, name));
  if (named !== undefined && !isReplaced(named))
    return [named, (named === remote && merge) || 'HEAD'];
  return remembered === undefined ? undefined : [remembered, 'HEAD'];
}

/** Remembers a source for later updates. A remote that has the kata still comes first: see `sourceOf`. */
export function rememberSource(/** @type {string} */ root, /** @type {string} */ source) {
  git(root, ['config', SETTING, source]);
}

/**
 * Marks a remote as unusable, so that the next source that somebody names takes its place. The mark ends if the remote
 * gets another address.
 */
export function passOver(/** @type {string} */ root, /** @type {string} */ remote) {
  const address = addressOf(root, remote);
  if (address === undefined) return;
  git(root, ['config', INSTEAD_OF, address]);
  askGit(root, ['config', '--unset', SETTING]);
}

export function isPacked(/** @type {string} */ source) {
  return /\.(tgz|tar\.gz)$/.test(source);
}

/**
 * Fetches the newest version, and changes no file of the checkout.
 *
 * @param {string} root
 * @param {Source} from
 * @param {string} scratch a folder to unpack it in
 * @returns {Promise<Fetched>}
 * @throws UserError if it can't be had
 */
export async function fetchNewest(root, from, scratch) {
  const [source, branch] = from;
  const address = isPacked(source) ? await unpackBundle(source, scratch) : source;
  const tips = tipsOf(root, from);
  const fetch = (/** @type {string} */ name) =>
    askGit(root, fetchArguments([address, name], refOf(root, from)), { env: { LC_ALL: 'C' } });
  let answer = fetch(branch);
  if (/couldn't find remote ref/i.test(answer.stderr)) answer = fetch(mainBranchOf(root, address));
  if (answer.exitCode !== 0) {
    const isGone = GONE.test(answer.stderr);
    if (isGone) passOver(root, source);
    throw new UserError(
      `git can't get the new kata, so everything is as it was (${reasonIn(answer)}).`,
      /certificate/i.test(answer.stderr)
        ? PROXY
        : isGone
          ? NAME_IT
          : `check your connection and your login, or ${NAME_IT}`,
    );
  }
  const commit = git(root, ['rev-parse', NEWEST]);
  if (!isKata(root, commit)) {
    passOver(root, source);
    throw new UserError(`What ${source} has isn't a version of this kata.`, NAME_IT);
  }
  if (addressOf(root, source)) askGit(root, ['config', '--unset', INSTEAD_OF]);
  // A packed kata that's older than an earlier one, as on this morning's USB stick, withdraws no version.
  const isOlder = isPacked(source) && tips.some((tip) => isAncestor(root, commit, tip));
  return { commit, tips: isOlder ? [] : tips, ...(isCopy(root, source) && { copy: source }) };
}

/** git's arguments to fetch a branch as the newest version, and into the ref that follows its source. */
export function fetchArguments(/** @type {Source} */ [address, branch], /** @type {string} */ ref) {
  const options = ['--quiet', '--no-tags', '--update-shallow'];
  const refs = [NEWEST, ref].map((each) => `+${branch}:${each}`);
  return ['-c', 'core.logAllRefUpdates=always', 'fetch', ...options, '--', address, ...refs];
}

export function isKata(/** @type {string} */ root, /** @type {string} */ commit) {
  return Boolean(gitKnows(root, 'ls-tree', commit, 'harness/cli/launch.js'));
}

/** Deletes the updater's refs to the fetched commit, so that a hand-out keeps no path to the solutions. */
export function forgetFetched(/** @type {string} */ root) {
  const input = git(root, [
    'for-each-ref',
    '--format=delete %(refname)',
    '--points-at',
    NEWEST,
    'refs/kata',
  ]);
  git(root, ['update-ref', '--stdin'], { input: `${input}\n` });
}

/**
 * Guesses a source's main branch, if the usual one was renamed or deleted. A server's HEAD may still name the old one.
 */
function mainBranchOf(/** @type {string} */ root, /** @type {string} */ address) {
  const listed = linesOf(gitKnows(root, 'ls-remote', '--', address, 'HEAD', 'refs/heads/*'));
  const names = listed.map((line) => line.replace(/^\w+\s/, ''));
  const usual = ['HEAD', 'refs/heads/main', 'refs/heads/master'].find((name) =>
    names.includes(name),
  );
  return usual ?? (names.length === 1 ? String(names[0]) : 'HEAD');
}

/** Unpacks a packed kata, and returns the path of its git bundle. npm does the download, also through a proxy. */
async function unpackBundle(/** @type {string} */ source, /** @type {string} */ folder) {
  if (!source.includes('://') && !existsSync(source))
    throw new UserError(`The packed kata isn't there: ${source}`, NAME_IT);
  const dependencies = { kata: source.includes('://') ? source : `file:${source}` };
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ dependencies }));
  remove(join(folder, 'node_modules'));
  // npm 12 fetches no URL unless it's allowed to. `root` only allows the one in this package.json.
  const options = ['--no-package-lock', '--ignore-scripts', '--allow-remote=root'];
  await withProgress('Getting the packed kata', () =>
    npm(
      folder,
      ['install', ...options],
      `npm run update "${source}"`,
      (code) => new UserError(`npm can't get a packed kata from ${source} (${code}).`, NAME_IT),
    ),
  );
  const bundle = join(folder, 'node_modules', 'kata', BUNDLE);
  if (existsSync(bundle)) return bundle;
  throw new UserError(
    `${source} isn't a packed kata, or npm's option ignore-scripts has left the kata's history out of it.`,
    `npm pack --ignore-scripts=false in a kata, or ${NAME_IT}`,
  );
}

/** The newest version that was ever fetched. */
export const NEWEST = 'refs/kata/newest';
export const NAME_IT = "name the kata's address or its new file, as in npm run update ../kata.tgz";
/** The keys in git's config for the remembered source, and for the address of the remote that it replaces. */
const SETTING = 'kata.source';
const INSTEAD_OF = 'kata.insteadOf';
const GONE = /not appear to be a git repository|not found|couldn't find remote ref/i;
const PROXY =
  'save the certificate of your proxy as proxy.pem in your home folder, type git config http.sslCAInfo "~/proxy.pem", then npm run update';
