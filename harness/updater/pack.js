// @ts-check
// The script `prepare`. It's the only one that npm runs both for npm pack and for a project that installs from git.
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

/** A package can't have a lockfile or a history, and a kata that's made from it needs both. */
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

/** In a process of its own, because it needs packages, and the updater has none. */
function buildLibrary() {
  const script = 'harness/dev/package/build.js';
  process.exitCode = spawnSync(process.execPath, [script], { stdio: 'inherit' }).status ?? 1;
}
