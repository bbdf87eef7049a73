// @ts-check
// Runs git synchronously, for the updater and for the commands that read the checkout's history. `askGit` returns the
// exit code with the output, `git` throws if git fails, and `gitKnows` returns undefined in that case.
import { spawnSync } from 'node:child_process';
import { environment } from './invocation.js';
import { UserError } from './user-error.js';

/** @typedef {{ readonly exitCode: number, readonly stdout: string, readonly stderr: string }} Answer */
/** @typedef {{ readonly input?: string, readonly env?: NodeJS.ProcessEnv, readonly next?: string }} Asking */

/**
 * Runs git in a folder, without a pager.
 *
 * @param {string} folder
 * @param {readonly string[]} args
 * @param {Asking} [asking] `next` is the command that needs git
 * @returns {Answer}
 * @throws UserError if there's no git on this machine, or it distrusts a folder
 */
export function askGit(folder, args, { input = '', env, next = 'npm run update' } = {}) {
  const { status, stdout, stderr, error } = spawnSync('git', [...SETTINGS, ...args], {
    cwd: folder,
    encoding: 'utf8',
    maxBuffer: MAX_BYTES,
    input,
    env: { ...environment(), ...env },
  });
  if (error && typeof stdout !== 'string') throw new UserError(NO_GIT, `install it, then ${next}`);
  const [, distrusted] = (status !== 0 && DISTRUSTED.exec(stderr)) || [];
  if (distrusted !== undefined) throw new Distrust(distrusted);
  return { exitCode: status ?? 1, stdout, stderr };
}

/** git refuses a repository of another user: on a USB stick, a network disk, or in a container. */
export class Distrust extends UserError {
  /** @param {string} quoted the folder as git names it, in quotes that cmd.exe doesn't know */
  constructor(quoted) {
    const folder = quoted.replace(/^'(.*)'$/, '$1').replaceAll(/'\\(['!])'/g, '$1');
    super(
      "git distrusts the kata's folder, because another user owns it.",
      `git config --global --add safe.directory ${/["$`!]/.test(folder) ? quoted : `"${folder}"`}`,
    );
  }
}

/** The error to show if git distrusts this folder, and otherwise undefined. */
export function distrustOf(/** @type {string} */ folder) {
  try {
    askGit(folder, ['rev-parse', '--git-dir']);
    return undefined;
  } catch (error) {
    return error instanceof Distrust ? error : undefined;
  }
}

/** What git printed. @throws UserError if it failed */
export function git(
  /** @type {string} */ folder,
  /** @type {readonly string[]} */ args,
  /** @type {Asking} */ asking = {},
) {
  const answer = askGit(folder, args, asking);
  if (answer.exitCode === 0) return answer.stdout.replace(/\n$/, '');
  throw new UserError(`git ${args[0]} failed: ${reasonIn(answer)}`, 'git status');
}

/** What git printed, or undefined if it failed. It's for questions that may have no answer. */
export function gitKnows(/** @type {string} */ folder, /** @type {string[]} */ ...args) {
  const { exitCode, stdout } = askGit(folder, args);
  return exitCode === 0 ? stdout.replace(/\n$/, '') : undefined;
}

/** The id of a commit, if there's one of that name. */
export function commitNamed(/** @type {string} */ folder, /** @type {string} */ name) {
  return gitKnows(folder, 'rev-parse', '--quiet', '--verify', `${name}^{commit}`);
}

export function isAncestor(
  /** @type {string} */ folder,
  /** @type {string} */ older,
  /** @type {string} */ newer,
) {
  return gitKnows(folder, 'merge-base', '--is-ancestor', older, newer) !== undefined;
}

/** The lines of an answer. None if there's no answer. */
export function linesOf(/** @type {string | undefined} */ answer) {
  return answer ? answer.split('\n') : [];
}

/** @typedef {ReadonlyMap<string, { readonly mode: string, readonly blob: string }>} Tree */

/** The files of a commit by their paths. None if there's no commit. @returns {Tree} */
export function treeOf(/** @type {string} */ folder, /** @type {string | undefined} */ commit) {
  const entries = commit === undefined ? '' : git(folder, ['ls-tree', '-r', '-z', commit]);
  return new Map(
    [...entries.matchAll(/(\d+) blob (\w+)\t([^\0]+)/g)].map(
      ([, mode = '', blob = '', path = '']) => [path, { mode, blob }],
    ),
  );
}

/** Replaces the contents of git's index with these files. `index.env` may name a temporary index file. */
export function fillIndex(
  /** @type {string} */ root,
  /** @type {Tree} */ files,
  /** @type {Asking} */ index,
) {
  const input = [...files].map(([path, { mode, blob }]) => `${mode} ${blob}\t${path}\0`).join('');
  git(root, ['read-tree', '--empty'], index);
  git(root, ['update-index', '-z', '--index-info'], { ...index, input });
}

/** Makes a commit of these files, on no branch. */
export function commitTree(
  /** @type {string} */ root,
  /** @type {Tree} */ files,
  /** @type {readonly string[]} */ parents,
  /** @type {string} */ message,
  /** @type {Asking} */ index,
) {
  fillIndex(root, files, index);
  const tree = git(root, ['write-tree'], index);
  const options = ['--no-gpg-sign', ...parents.flatMap((each) => ['-p', each]), '-m', message];
  return git(root, ['commit-tree', ...options, tree], {
    env: gitKnows(root, 'var', 'GIT_COMMITTER_IDENT') ? {} : NOBODY,
  });
}

/** The line in which git says what went wrong. */
export function reasonIn(/** @type {Answer} */ { stderr }) {
  const [, fatal] = /^(?:fatal|error): (.*)/m.exec(stderr) ?? [];
  return fatal ?? stderr.trim().split('\n')[0] ?? '';
}

/** Otherwise git may tidy up in the background, and hold locks meanwhile. */
const SETTINGS = ['--no-pager', '-c', 'gc.auto=0', '-c', 'maintenance.auto=false'];
/** git wants a name for each commit, and many people have never told it theirs. */
const NOBODY = {
  GIT_AUTHOR_NAME: 'The kata',
  GIT_AUTHOR_EMAIL: 'kata@example.com',
  GIT_COMMITTER_NAME: 'The kata',
  GIT_COMMITTER_EMAIL: 'kata@example.com',
};
/** The command that git suggests is the same in every language. */
const DISTRUSTED = /--add safe\.directory (.+)/;
const MAX_BYTES = 64 * 1024 * 1024;
const NO_GIT = "This needs git, which isn't installed (https://git-scm.com).";
