// Decides whether what's meant for students may have the solutions. Once a hand-out has been made from this checkout,
// they're secret, and the room, the published page, the built slides and the quiz sheets all ask here. The feedback
// pages needn't ask, because they never have a solution.
import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gitKnows, linesOf } from '../../base/git.js';
import { HAND_OUT } from '../../base/hand-out-files.js';
import { removeFile } from '../../base/platform/files.js';
import { UserError } from '../../base/user-error.js';
import { STATE_DIR } from '../system/paths.js';
import { readStateFile, remember } from '../system/state-dir.ts';
import { formatPath, workingDirectory } from './typed-path.ts';

/** The folder of the hand-out that was made last from this checkout. */
export function lastHandOut(): string | undefined {
  return readStateFile(LAST) || undefined;
}

/** Makes the solutions secret. Pages that were built before have them, and would otherwise wait to be published. */
export function rememberHandOut(folder: string): void {
  remember(LAST, folder);
  for (const name of ['playground', 'slides']) removePages(join(STATE_DIR, name));
}

/**
 * The hand-out that a command's output is for. Undefined means that it has the solutions.
 *
 * @param typed what `--hand-out` names, or false for `--no-hand-out`
 * @throws UserError if that hand-out is gone. Solutions that were given out by mistake couldn't be taken back
 */
export function chooseHandOut(
  typed: string | false | undefined,
  command: string,
): string | undefined {
  if (typed === false) return undefined;
  const folder = typed ? resolve(workingDirectory(), typed) : lastHandOut();
  if (folder === undefined || isHandOut(folder)) return folder;
  throw new UserError(
    `There is no hand-out in ${formatPath(folder)}.`,
    `npm run update -- --hand-out ${formatPath(folder)}, or ${command} -- --no-hand-out`,
  );
}

export interface PagesFolder {
  readonly folder: string;
  readonly handOut: string | undefined;
  /** Whether the pages have solutions that are secret, and so mustn't be published. */
  readonly isOwn: boolean;
}

/**
 * Where the playground or the slides are built, and for whom. An instructor's own pages get a folder of their own, so
 * that the one which is published never has secret solutions, not even from an earlier build.
 *
 * @throws UserError like `chooseHandOut`
 */
export function preparePagesFolder(
  name: 'playground' | 'slides',
  typed: string | false | undefined,
): PagesFolder {
  const handOut = chooseHandOut(typed, `npm run ${name}`);
  const isOwn = handOut === undefined && lastHandOut() !== undefined;
  const folder = join(STATE_DIR, isOwn ? `own-${name}` : name);
  if (handOut !== undefined) removePages(folder);
  return { folder, handOut, isOwn };
}

export function isHandOut(folder: string): boolean {
  if (!existsSync(join(folder, '.git'))) return false;
  return linesOf(gitKnows(folder, 'log', '--max-parents=0', '--format=%s')).includes(HAND_OUT);
}

/** Leaves other files alone, such as the `.git` and `CNAME` with which people publish a folder. */
function removePages(folder: string): void {
  for (const name of existsSync(folder) ? readdirSync(folder) : [])
    if (/\.(html|js|css|pdf)$/.test(name)) removeFile(join(folder, name));
}

const LAST = 'hand-out.txt';
