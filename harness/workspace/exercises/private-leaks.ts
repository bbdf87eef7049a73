// Keeps an instructor's private guarantees (`private.test.ts`) from reaching students. The commands that publish
// something, such as a hand-out, a room or the slides, call these checks first.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { gitKnows, linesOf } from '../../base/git.js';
import { PRIVATE_FILE } from '../../base/private-data.js';
import { UserError } from '../../base/user-error.js';
import { ROOT } from '../system/paths.js';
import { hasSolutions } from './catalog.ts';

/** @throws UserError if private guarantees lie among the public files, or another file imports them */
export function refuseLeaks(): void {
  if (!hasSolutions()) return;
  const files = ['exercises', 'solutions', 'slides'].flatMap(scriptsIn);
  const imports = (file: string) => IMPORT.test(readFileSync(join(ROOT, file), 'utf8'));
  refuse(files, files.filter(imports), 'run this again');
}

/** Like `refuseLeaks`, but checks the last commit, which a hand-out is made from. */
export function refuseCommittedLeaks(): void {
  const files = gitKnows(ROOT, 'ls-tree', '-rz', '--name-only', 'HEAD')?.split('\0') ?? [];
  const found = gitKnows(ROOT, 'grep', '-lE', IMPORT.source, 'HEAD', '--', 'exercises/*.ts');
  const importers = linesOf(found).map((line) => line.replace('HEAD:', ''));
  refuse(files, importers, 'commit that, and run this again');
}

function refuse(files: readonly string[], importers: readonly string[], then: string): void {
  const stray = files.find((file) => isPrivate(file) && !file.startsWith('solutions/'));
  if (stray !== undefined)
    throw new UserError(
      `Students would get ${stray}, because it isn't in solutions/.`,
      `move it beside the solution, ${then}`,
    );
  const importer = importers.find((file) => !isPrivate(file));
  if (importer !== undefined)
    throw new UserError(
      `${importer} imports ${PRIVATE_FILE}, which students mustn't get.`,
      `remove that import, ${then}`,
    );
}

function isPrivate(file: string): boolean {
  return basename(file).toLowerCase() === PRIVATE_FILE;
}

function scriptsIn(folder: string): readonly string[] {
  if (!existsSync(join(ROOT, folder))) return [];
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.[cm]?[jt]s$/.test(path))
    .map((path) => `${folder}/${path.replaceAll(sep, '/')}`)
    .filter((path) => statSync(join(ROOT, path), { throwIfNoEntry: false })?.isFile());
}

/** A relative path to the file, in quotes. Git reads this pattern, too. */
const IMPORT = /['"][.][^'" ]*[/]private[.]test([.][jt]s)?['"?]/;
