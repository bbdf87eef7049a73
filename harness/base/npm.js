// @ts-check
// Runs npm for the installer and the updater, and turns its failures into advice that an attendee can follow, such as
// what to do without a connection or behind a company's proxy.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { UserError } from './user-error.js';

/**
 * Runs npm, even if pnpm, yarn or bun has started us. They don't read our lockfile, and other versions of the packages
 * would draw other random runs.
 *
 * @param {string} folder
 * @param {readonly string[]} args
 * @param {string} next the command to try again
 * @param {(code: string) => UserError} [refused] makes the error if the network works, but npm fails
 * @throws UserError if it fails
 */
export async function npm(folder, args, next, refused) {
  const script = npmScript();
  const [program = '', ...first] = script === undefined ? ['npm'] : [process.execPath, script];
  const env = { ...process.env };
  // yarn hands its own registry down as if it were the user's choice.
  if (env['npm_config_registry']?.includes('yarnpkg.com')) delete env['npm_config_registry'];
  const child = spawn(program, [...first, ...args, ...OPTIONS], {
    cwd: folder,
    env,
    // npm's stdout is dropped, because a program may be reading the output of our command.
    stdio: ['ignore', 'ignore', 'pipe'],
    // On Windows npm is a script.
    shell: script === undefined && process.platform === 'win32',
  });
  const [[status, signal], stderr] = await Promise.all([
    once(child, 'close'),
    text(child.stderr),
  ]).catch(() => {
    throw new UserError(NO_NPM, `install Node again, then ${next}`);
  });
  if (status === 0) return;
  if (signal !== null) throw new UserError('Stopped before the packages were there.', next);
  // If downloads fail, npm 11.13 may crash without giving a reason. A ping then fails with the real one.
  if (stderr.includes('Exit handler never called') && args[0] !== 'ping')
    await npm(folder, ['ping'], next);
  throw explainNpmError(stderr, next, refused);
}

/** Turns npm's stderr into an error with advice. `next` and `refused` are as for `npm`. */
export function explainNpmError(
  /** @type {string} */ said,
  /** @type {string} */ next,
  /** @type {((code: string) => UserError) | undefined} */ refused = undefined,
) {
  const [, code = ''] = /^npm (?:error|ERR!) code (\S+)/m.exec(said) ?? [];
  const registry = /https?:\/\/[^/\s]+/.exec(said)?.[0] ?? 'its registry';
  if (REACHES_NOBODY.test(code)) {
    return new UserError(
      `The packages can't be downloaded, because npm doesn't reach ${registry} (${code}).`,
      `check your connection, then ${next}`,
    );
  }
  if (/CERT|UNABLE_TO_VERIFY/.test(code)) {
    return new UserError(
      `A proxy is in the way, and npm doesn't know its certificate (${code}): ask your admins for it, and save it as proxy.pem in your home folder.`,
      `npm config set cafile "~/proxy.pem", then ${next}`,
    );
  }
  if (refused !== undefined) return refused(code);
  if (/^E4\d\d$/.test(code)) {
    return new UserError(
      `Your network doesn't let npm download the packages (${code}): ask your admins for the address of your company's npm registry.`,
      `enter it as registry with npm config edit, then ${next}`,
    );
  }
  return new UserError(`The packages can't be installed:\n${said.trim()}`, 'npm ci');
}

/** The path of npm's own script, from the environment or from beside Node. Undefined if it isn't found there. */
function npmScript() {
  const beside = dirname(process.execPath);
  return [
    process.env['npm_execpath'] ?? '',
    join(beside, 'node_modules/npm/bin/npm-cli.js'),
    join(beside, '../lib/node_modules/npm/bin/npm-cli.js'),
  ].find((path) => /[\\/]npm-cli\.js$/.test(path) && existsSync(path));
}

/**
 * The waits between retries are short, because npm retries even after a bad certificate, and would be silent for over a
 * minute.
 */
const OPTIONS = [
  '--no-audit',
  '--no-fund',
  '--loglevel=error',
  '--fetch-retry-mintimeout=1000',
  '--fetch-retry-maxtimeout=3000',
];
/** The error codes of npm that go away with a better connection, or if you try again later. */
const REACHES_NOBODY =
  /^E(NOTFOUND|AI_AGAIN|CONN|TIMEDOUT|HOSTUNREACH|NETUNREACH|IDLETIMEOUT|SOCKETTIMEOUT|5\d\d)/;
const NO_NPM =
  'The kata installs its packages with npm, which comes with Node, but is missing here.';
