// Asks git which files differ from a commit, for `npm run verify -- --changed`.
import { commitNamed, git, gitKnows } from '../../base/git.js';
import { UserError } from '../../base/user-error.js';

/** Paths start at the root of the checkout, and have forward slashes. */
export interface ChangedFiles {
  /** The short id of the commit that they're compared with. */
  readonly since: string;
  /** The files that were edited, added or deleted, whether that's committed or not. */
  readonly changed: readonly string[];
}

/**
 * The changes since this branch left `commit`. By default that's the upstream branch, or without one the last commit.
 *
 * @returns undefined if git is missing, or has no history of this checkout
 * @throws UserError if there's no such commit
 */
export function findChanges(root: string, commit?: string): ChangedFiles | undefined {
  if (!hasHistory(root)) return undefined;
  const other = commitNamed(root, commit ?? '@{upstream}');
  if (commit !== undefined && other === undefined)
    throw new UserError(`git knows no commit '${commit}'.`, 'git log --oneline');
  const base = other ? (gitKnows(root, 'merge-base', other, 'HEAD') ?? other) : 'HEAD';
  const paths = (command: string, ...args: string[]) =>
    git(root, [command, '-z', ...args])
      .split('\0')
      .filter(Boolean);
  const changed = [
    ...paths('diff', '--name-only', '--no-renames', '--relative', base, '--'),
    ...paths('ls-files', '--others', '--exclude-standard'),
  ];
  const since = git(root, ['rev-parse', '--short', base]);
  return { since, changed };
}

/** A download may lie inside of another repository, which knows none of its files. */
function hasHistory(root: string): boolean {
  try {
    return Boolean(gitKnows(root, 'ls-tree', 'HEAD', '--', 'package.json'));
  } catch (error) {
    if (error instanceof UserError) return false;
    throw error;
  }
}
