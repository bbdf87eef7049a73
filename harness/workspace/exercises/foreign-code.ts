// Decides whose code a folder holds. Somebody else's only ever runs behind a wall: in Node that's the sandbox
// (runner/sandbox.ts), and in a browser a worker without a network. Whatever has no wall is refused here, and
// `loadAttempt` asks this file by default, so a new command that forgets about it fails instead of running the code.
import { existsSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { isSamePath, realPath } from '../../base/platform/real-path.js';
import { UserError } from '../../base/user-error.js';
import { ROOT } from '../system/paths.js';
import { attemptText } from './attempt-file.ts';
import { numberOf, SOLUTIONS } from './catalog.ts';
import { originalOf } from './copied-attempts.ts';
import { formatPath } from './typed-path.ts';

/** Whether a folder of attempts holds other code than this checkout's own attempts, solutions and known mistakes. */
export function isForeign(folder: string): boolean {
  const original = originalOf(folder);
  if (isInSolutions(original)) return false;
  return !OWN.some((own) => isSamePath(join(ROOT, own), original));
}

/** Whether a path is this checkout's `solutions/`, or leads into it. */
export function isInSolutions(path: string): boolean {
  return (realPath(path) + sep).startsWith(realPath(SOLUTIONS) + sep);
}

/**
 * Returns the path of an attempt that's about to run with all of the user's rights, as real servers and a debugger do.
 *
 * @param path the file in its folder of attempts
 * @throws UserError if it's somebody else's
 */
export function needOwnAttempt(path: string): string {
  const original = originalOf(path);
  if (!isForeign(dirname(dirname(path)))) return original;
  // This says what's missing, which helps more than advice on a file that isn't there.
  if (!existsSync(path)) attemptText(path);
  const number = numberOf({ id: basename(dirname(path)) });
  throw new UserError(
    `${original} is somebody else's code, and this command has no sandbox to keep it away from your files and your network. Once you've read it, you can put it in place of your own file, of which we keep a copy, and then run this command without --from.`,
    `npm run restore ${number} -- --from ${formatPath(original)}`,
  );
}

const OWN = ['exercises', join('exercises', 'outages'), join('.kata', 'mistake')];
