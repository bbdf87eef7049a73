import { UserError } from '../../base/user-error.js';
import { attemptFile, attemptText } from '../exercises/attempt-file.ts';
import { attemptIn } from '../exercises/attempts-folder.ts';
import type { Exercise } from '../exercises/catalog.ts';
import { originalOf } from '../exercises/copied-attempts.ts';
import { isForeign } from '../exercises/foreign-code.ts';
import type { AttemptToJudge } from './judge-worker.ts';
import { readUntrustedAttempt, tryLoading } from './load-result.ts';

/**
 * Reads an exercise's file for a worker, which never opens it itself. A worker in a sandbox couldn't. And if somebody
 * saved the file in between, the verdict on the new text would be stored as that of the old one.
 *
 * @param from the folder of attempts. Default: this checkout's `exercises/`
 */
export function readForWorker(exercise: Exercise, from: string | undefined): AttemptToJudge {
  const path = attemptIn(from, exercise);
  const attempt = originalOf(path);
  return from !== undefined && isForeign(from)
    ? { attempt, source: readUntrustedAttempt(path), isForeign: true }
    : { attempt, source: tryLoading(() => attemptFile(path)), isForeign: false };
}

/** An attempt's text for a link or a page, read as carefully as for a worker. @throws UserError if it has none */
export function readForPage(exercise: Exercise, from: string | undefined): string {
  const { source, isForeign: isTheirs } = readForWorker(exercise, from);
  if ('value' in source) return source.value;
  if (isTheirs) throw new UserError(source.cannot[0], 'npm test');
  // This fails too, but with the command that repairs the file.
  return attemptText(attemptIn(from, exercise));
}
