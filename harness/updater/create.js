#!/usr/bin/env node
// @ts-check
// The program that npx runs. It makes a folder with the kata, installs the packages, and shows the exercises. In a kata
// that exists, it runs an update instead, which helps if the checkout's own updater fails.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { UserError, reportError } from '../base/user-error.js';
import { askGit, reasonIn } from '../base/git.js';
import * as journal from './journal.js';
import { checkNode } from '../base/node-version.js';
import { install } from '../base/packages.js';
import { BUNDLE, isPacked } from './source.js';
import { bring, update } from './update.js';

const PACKAGE = fileURLToPath(new URL('../../', import.meta.url));
const { name: NAME } = jsonIn(join(PACKAGE, 'package.json'));
const USAGE = `Makes a folder with the kata, and shows its exercises. The folder is called kata,
unless you name another. In a kata that exists, it brings the new version, and
keeps your work.
`;

try {
  const [asked] = process.argv.slice(2);
  checkNode();
  if (asked?.startsWith('-')) process.stdout.write(USAGE);
  else await createOrUpdate(asked === 'update' ? undefined : asked);
} catch (error) {
  reportError(error);
}

async function createOrUpdate(/** @type {string | undefined} */ asked) {
  const root = (asked === undefined && kataAround(process.cwd())) || resolve(asked ?? 'kata');
  const source = ownSource();
  // A folder that only has an update's journal is a kata whose creation was interrupted.
  if (isKata(root) || existsSync(join(root, '.kata', 'update'))) return update(root, source);
  if (existsSync(root) && readdirSync(root).some((name) => name !== '.git' && name !== '.kata'))
    throw new UserError(
      `${root} exists, and has other files.`,
      'type it again, with a new name at its end',
    );
  process.stderr.write(`Making the folder ${root}\n`);
  mkdirSync(root, { recursive: true });
  if (isPacked(source) || readdirSync(root).length > 0) {
    await bring(root, source);
    journal.carryOut(root);
    journal.end(root);
  } else {
    const answer = askGit(root, ['clone', '--quiet', '--', source, '.'], { next: 'type it again' });
    if (answer.exitCode !== 0)
      throw new UserError(`git can't clone it (${reasonIn(answer)}).`, 'type it again');
  }
  const folder = relative(process.cwd(), root).replaceAll('\\', '/');
  const next =
    folder === ''
      ? 'npm start'
      : `cd ${/^[\w./-]+$/.test(folder) ? folder : `"${folder}"`}, then npm start`;
  await install(root, next);
  const launch = ['harness/cli/launch.js', 'start', '--board'];
  const { status } = spawnSync(process.execPath, launch, { cwd: root, stdio: 'inherit' });
  process.exitCode = status ?? 1;
  process.stdout.write(`\n Next: ${next}\n`);
}

/**
 * Where this package came from, in a form that git or npm can fetch. npx records what was typed in a package.json two
 * folders above this package. If that is neither a repository nor a tarball, the package's own git bundle is used.
 */
function ownSource() {
  if (existsSync(join(PACKAGE, '.git'))) return PACKAGE;
  const above = resolve(PACKAGE, '../..');
  const typed = String(jsonIn(join(above, 'package.json')).dependencies?.[NAME] ?? '');
  const [, host, path] = /^(github|gitlab|bitbucket):([^#]*)/.exec(typed) ?? [];
  if (host) return `https://${host}.${host === 'bitbucket' ? 'org' : 'com'}/${path}.git`;
  if (/^git[+:]/.test(typed)) return typed.replace(/^git\+|#.*/g, '');
  const source = typed.startsWith('file:') ? resolve(above, typed.slice('file:'.length)) : typed;
  return isPacked(source) ? source : join(PACKAGE, BUNDLE);
}

/**
 * The root of the kata that contains this folder, if there is one.
 *
 * @returns {string | undefined}
 */
function kataAround(/** @type {string} */ folder) {
  if (isKata(folder)) return folder;
  return dirname(folder) === folder ? undefined : kataAround(dirname(folder));
}

/** Whether a folder is the root of a kata. Its package.json isn't parsed, because it may have conflict markers. */
function isKata(/** @type {string} */ folder) {
  const file = join(folder, 'package.json');
  return existsSync(file) && readFileSync(file, 'utf8').includes(`"name": "${NAME}"`);
}

function jsonIn(/** @type {string} */ file) {
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
}
