// @ts-check
// Installs the kata's packages when they're missing, so that nobody has to type `npm install`. Commands check this when
// they start, by comparing package-lock.json with npm's record of what it has installed.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { npm } from './npm.js';
import { withProgress } from './progress.js';

/** @typedef {Readonly<Record<string, { version?: string, optional?: boolean }>>} Lock */

/** Installs the packages, unless they're all there. @throws UserError if it can't */
export async function install(/** @type {string} */ root, next = 'npm start') {
  const isNew = !hasPackages(root);
  // Without a lockfile, what's installed is the best that we have.
  if (!isNew && (missingPackages(root) ?? []).length === 0) return;
  const other = otherInstaller();
  const how = other === undefined ? '' : ` with npm, because ${other} would choose other versions`;
  process.stderr.write(`Installing the ${isNew ? '' : 'missing '}packages first${how}.\n`);
  // npm ci begins by removing everything, which would leave nothing if the network is down.
  const command = isNew ? ['ci'] : ['install', '--no-save'];
  // Without these options, NODE_ENV=production would leave out all our packages, which are dev dependencies.
  const args = [...command, '--include=dev', '--include=optional'];
  const wanted = requiredIn(lockIn(join(root, 'package-lock.json')) ?? {});
  // npm creates all folders before it downloads anything.
  const hasArrived = (/** @type {string} */ path) => existsSync(join(root, path, 'package.json'));
  const describe = () => `${wanted.filter(hasArrived).length} of ${wanted.length} packages`;
  await withProgress(describe(), (update) => {
    const counting = setInterval(() => update(describe()), COUNT_INTERVAL_MS);
    return npm(root, args, next).finally(() => clearInterval(counting));
  });
}

const COUNT_INTERVAL_MS = 500;

/** pnpm, yarn or bun, if one of them has started us. */
export function otherInstaller() {
  return /^(pnpm|yarn|bun)\//.exec(process.env['npm_config_user_agent'] ?? '')?.[1];
}

/** Whether an install has ever finished in this checkout. npm writes the file `INSTALLED` last. */
export function hasPackages(/** @type {string} */ root) {
  return existsSync(join(root, INSTALLED));
}

/**
 * The names of the packages that aren't installed in the version that the lockfile names. Undefined if the lockfile
 * can't be read. This includes rolldown's native binary for this platform, because a folder that Windows shares with
 * WSL or Docker only has the binaries of the system that installed them.
 */
export function missingPackages(/** @type {string} */ root) {
  const wanted = lockIn(join(root, 'package-lock.json'));
  if (wanted === undefined) return undefined;
  const installed = lockIn(join(root, INSTALLED)) ?? {};
  const isThere = (/** @type {string} */ path) =>
    installed[path]?.version === wanted[path]?.version && existsSync(join(root, path));
  // For Linux there's a binary for each C library, and npm installs only one of them.
  const compilers = Object.keys(wanted).filter((path) => path.startsWith(COMPILER));
  return [
    ...requiredIn(wanted).filter((path) => !isThere(path)),
    ...(compilers.some(isThere) ? [] : compilers.slice(0, 1)),
  ].map((path) => path.replace(/^.*node_modules\//, ''));
}

/** The number of installed packages, as npm counts them. */
export function countPackages(/** @type {string} */ root) {
  return Object.keys(lockIn(join(root, INSTALLED)) ?? {}).length;
}

/**
 * A text that changes whenever a package is installed, upgraded or removed: npm's record of what it has installed. If
 * another tool has installed the packages, the lockfile is the best that we have.
 */
export function readPackageRecord(/** @type {string} */ root) {
  const file = [INSTALLED, 'package-lock.json'].map((name) => join(root, name)).find(existsSync);
  return file === undefined ? '' : readFileSync(file, 'utf8');
}

/** The paths of the packages that every platform needs. */
function requiredIn(/** @type {Lock} */ lock) {
  return Object.keys(lock).filter((path) => path !== '' && !lock[path]?.optional);
}

/** @returns {Lock | undefined} */
function lockIn(/** @type {string} */ file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8')).packages;
  } catch {
    return undefined;
  }
}

const INSTALLED = 'node_modules/.package-lock.json';
const COMPILER = `node_modules/@rolldown/binding-${process.platform}-${process.arch}`;
