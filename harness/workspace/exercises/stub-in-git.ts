// Recovers an exercise's original stub. Attendees edit that very file, so the original only exists in git's history.
// `npm run reset`, `npm run diff` and hand-outs need it.
import { existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { savedText } from '../../teaching/attempt/saved-text.ts';
import { Distrust } from '../../base/git.js';
import { UserError } from '../../base/user-error.js';
import { blankOf } from './blank.ts';
import { type Exercise, hasSolutions } from './catalog.ts';
import { askGitHere } from './git.ts';
import { ROOT } from '../system/paths.js';
import { findOutdatedLabels } from '../../teaching/attempt/step-labels.ts';
import { hasCarriedElection } from '../../teaching/carry/election.ts';
import { warnAndSkipCache } from '../build/cached.ts';

/**
 * The stub of an exercise, from git. Somebody may have committed an attempt since, so it's the newest version
 * in which every step is still to do. A hand-out that began with the blank class has only that.
 *
 * @throws UserError if there's no git, or it doesn't know the stub
 */
export function stubInGit(exercise: Exercise, next: string): string {
  const path = relative(ROOT, exercise.stub).replaceAll('\\', '/');
  const steps = stepsOf(exercise);
  // `committedVersionsOf` won't do: a stub needs this checkout's line ends, and a failure needs git's reason.
  // After an update, the new stub is on the other side of a merge.
  const log = askGitHere(['log', '--full-history', '--format=%H', '--', path], next);
  let older: string | undefined;
  for (const commit of log.stdout.split('\n').filter(Boolean)) {
    const { exitCode, stdout } = askGitHere(['cat-file', '--filters', `${commit}:./${path}`], next);
    if (exitCode !== 0 || !steps.every((step) => stdout.includes(step))) continue;
    if (isTodaysStub(stdout, exercise)) return stdout;
    older ??= stdout;
  }
  if (older !== undefined) return older;
  const blank = hasSolutions() || log.stdout === '' ? undefined : blankOf(exercise);
  if (blank !== undefined) return blank;
  const why = log.stderr.trim().split('\n')[0]?.slice(0, 100) ?? '';
  throw new UserError(
    `git doesn't know the stub ${path}${why === '' ? '' : ` (it says: ${why})`}. ${CLONE}`,
    'git status',
  );
}

/**
 * The stub as everybody begins with it. The file may have somebody's attempt in it, or a solution. Without git, it's
 * the file as it is.
 */
export function unwrittenStub(exercise: Exercise): string {
  const text = savedText(readFileSync(exercise.stub));
  const steps = stepsOf(exercise);
  const isUnwritten = steps.length > 0 && steps.every((step) => text.includes(step));
  if (isUnwritten && isTodaysStub(text, exercise)) return text;
  try {
    return stubInGit(exercise, '');
  } catch (error) {
    if (error instanceof Distrust)
      warnAndSkipCache(
        `${error.message}\nSo ${exercise.id} is taken as it is, not as its stub.\nNext: ${error.next}\n`,
      );
    if (error instanceof UserError) return text;
    throw error;
  }
}

/** An older stub with more steps has all of today's numbers, too, and so has a stub into which code was carried. */
function isTodaysStub(text: string, { steps }: Exercise): boolean {
  return findOutdatedLabels(text, steps).length === 0 && !hasCarriedElection(text);
}

/** The calls of `todo` that a stub has: one for each numbered step of the solution. */
function stepsOf({ solution, steps }: Exercise): readonly string[] {
  if (!existsSync(solution)) return steps.map((_, i) => `todo('${i + 1}'`);
  const source = readFileSync(solution, 'utf8');
  return [...source.matchAll(/TODO (\d+)/g)].map(([, number = '']) => `todo('${number}'`);
}

const CLONE = 'You need a clone of the kata, not a download.';
