// @ts-check
// The npm script `prepare`, which builds the library, and for `npm pack` also bundles git's history. It's the only
// script that npm runs both for `npm pack` and for a project that installs the kata from git. npm also runs it when
// nothing needs building, so the environment has to tell the cases apart.
import { spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { git } from '../base/git.js';
import { otherInstaller } from '../base/packages.js';
import { UserError, reportError } from '../base/user-error.js';
import { isSamePath } from '../base/platform/real-path.js';
import { BUNDLE } from './source.js';
import { hasPrivateHistory } from '../base/private-file.js';

const { npm_command: command, npm_config_local_prefix: project = '.' } = process.env;

try {
  if (command === 'pack') {
    bundleHistory();
    buildLibrary();
  }
  // To install from git, pnpm and yarn only run an ordinary install in their clone.
  else if (otherInstaller() !== undefined) buildLibrary();
  // npm also runs this for npx, and after it has installed the kata's own packages. Neither needs the library.
  else if (command !== 'exec' && !isSamePath(project, '.')) buildLibrary();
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
  if (hasPrivateHistory('.'))
    throw new UserError(
      "A package has git's history, and yours has private guarantees.",
      'npm run update -- --hand-out ../for-class, and give people that',
    );
  mkdirSync('.kata', { recursive: true });
  git('.', ['bundle', 'create', BUNDLE, 'HEAD']);
}

/** Builds the library in a process of its own, because the build needs packages, and the updater may import none. */
function buildLibrary() {
  const script = 'harness/dev/package/build.js';
  process.exitCode = spawnSync(process.execPath, [script], { stdio: 'inherit' }).status ?? 1;
}
