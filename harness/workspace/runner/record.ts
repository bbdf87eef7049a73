import { recordingIn, replayOf } from '../../engine/guarantee/marking/judge.ts';
import type { Recording } from '../../engine/story/recording/recording.ts';
import { attemptIn } from '../exercises/attempts-folder.ts';
import type { Exercise } from '../exercises/catalog.ts';
import { cachedWithTests, compileTests } from '../exercises/compiled-tests.ts';
import { isProject } from '../exercises/curriculum.ts';
import { listedGuarantees } from '../exercises/listed-guarantees.ts';
import { isPlain, width } from '../terminal/plain.ts';
import { isRed } from './focus.ts';
import { foreignAttempt } from './load-result.ts';
import type { WorkerOutcome } from './printed.ts';
import type { RunOptions } from './run.ts';
import { isForeign } from './sandbox.ts';
import { judgeInWorker } from './single-worker.ts';
import { judgeInPool } from './worker-pool.ts';

/**
 * Plays a counterexample once more, with probes in the attempt. That's a task of its own, after the verdict, so
 * whatever goes wrong in it only costs the recording.
 */
export async function record(
  exercise: Exercise,
  outcome: WorkerOutcome | undefined,
  { from, signal }: Pick<RunOptions, 'from' | 'signal'> = {},
): Promise<Recording | undefined> {
  // Without a run, the code has hung, or taken its process down.
  if (outcome === undefined || !isRed(outcome) || outcome.runs === 0 || outcome.ranAway)
    return undefined;
  const { ownFile } = outcome;
  // A file that needs vitest may not compile here, or lack the guarantee.
  const tests = await compileTests(exercise, ownFile).catch(() => undefined);
  if (tests === undefined) return undefined;
  const listed = ownFile ? [outcome] : await listedGuarantees(exercise);
  const { id, options } = replayOf(outcome);
  const attempt = attemptIn(from, exercise);
  const stub = await cachedWithTests(exercise, 'stub', async () =>
    (await import('../exercises/stub-in-git.ts')).unwrittenStub(exercise),
  );
  const task = {
    tests,
    attempt,
    foreign: from !== undefined && isForeign(from) ? foreignAttempt(attempt) : undefined,
    guarantees: listed.filter((each) => each.id === id),
    given: { stub, steps: exercise.steps.flat(), isProject: isProject(exercise) },
    options: { ...options, skipsTodo: true, reportFormat: { plain: isPlain(), width: width() } },
  };
  // The pool's processes are warm, and stay for the next save.
  const pooled =
    task.foreign || ownFile ? undefined : await judgeInPool(task, TIMEOUT_MS, { signal }, 1);
  const [replay] = pooled ?? (await judgeInWorker(task, { limitMs: TIMEOUT_MS, signal })).outcomes;
  return recordingIn(replay, outcome);
}

const TIMEOUT_MS = 10_000;
