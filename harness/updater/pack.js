// @ts-check
// The npm script `prepare`, which bundles git's history for `npm pack`. npm also runs it for npx and after an install,
// which need no bundle.
import { mkdirSync } from 'node:fs';
import { git } from '../base/git.js';
import { UserError, reportError } from '../base/user-error.js';
import { BUNDLE } from './source.js';
import { findPrivateHistory } from '../base/private-data.js';

try {
  if (process.env['npm_command'] === 'pack') bundleHistory();
} catch (error) {
  reportError(error);
}

/**
 * Writes all commits into a git bundle. A kata that's made from the package needs the lockfile and the history, and an
 * npm package can have neither.
 */
function bundleHistory() {
  if (git('.', ['rev-parse', '--is-shallow-repository']) === 'true')
    throw new UserError("This clone doesn't have all commits.", 'git fetch --unshallow');
  const found = findPrivateHistory('.');
  if (found)
    throw new UserError(
      `A package has git's history, and yours has ${found}.`,
      'npm run update -- --hand-out ../for-class, and give people that',
    );
  mkdirSync('.kata', { recursive: true });
  git('.', ['bundle', 'create', BUNDLE, 'HEAD']);
}
