// Gets an outcome for each guarantee, whatever the attempt does to the processes that run it. A pool of workers is
// fastest, but gives up on anything unusual. A single worker then finds out which guarantee hangs or takes its process
// down, and further workers judge the guarantees after that one.
import { basename } from 'node:path';
import { DEFAULT_SEED } from '../../engine/search/search-target.ts';
import type { Outcome } from '../../teaching/guarantee/judge.ts';
import { report } from '../../engine/counterexample/report.ts';
import type { GuaranteeInfo } from '../exercises/listed-guarantees.ts';
import type { ToJudge } from './judge-worker.ts';
import type { Judgement } from './judged-once.ts';
import { judgeInWorker, type WorkerOptions, type WorkerResult } from './single-worker.ts';
import { judgeInPool, type PoolOptions } from './worker-pool.ts';
import { failureFactsOf, type ReportedResult } from '../../engine/counterexample/failure-facts.ts';

/** Judges a task's guarantees. With `pool`, several processes try it side by side first. */
export async function judgeInWorkers(
  task: ToJudge,
  { pool, ...options }: WorkerOptions & { readonly pool?: PoolOptions | undefined },
): Promise<Judgement> {
  const { limitMs, signal, onVerdict } = options;
  if (pool !== undefined) {
    const outcomes = await judgeInPool(task, limitMs / POOL_TIMEOUT_DIVISOR, {
      ...pool,
      onJudged(outcome) {
        onVerdict?.(outcome.id);
        return pool.onJudged?.(outcome);
      },
    });
    const isComplete = signal?.aborted !== true;
    if (outcomes !== undefined || !isComplete)
      return { outcomes: outcomes ?? [], rejected: undefined, printed: [], isComplete };
  }
  const first = await judgeInWorker(task, options);
  const { cut, outcomes, rejected, printed } = first;
  if (cut === undefined || signal?.aborted)
    return { outcomes, rejected, printed, isComplete: cut === undefined };
  // Code that doesn't even load would fail each guarantee in the same way. So would code that meddles with its results.
  if (!first.isLoaded) {
    const failed = task.guarantees.map((each) => cutShort(each, cut, task));
    return { outcomes: failed, rejected, printed, isComplete: false };
  }
  return judgeTheRest(task, first, options);
}

/**
 * Fails the guarantee in which a worker ended, and judges the following ones in a new worker, as often as it takes.
 * The workers run one after the other, because what filled the memory of one may fill that of the next.
 */
async function judgeTheRest(
  task: ToJudge,
  first: WorkerResult,
  options: WorkerOptions,
): Promise<Judgement> {
  const { guarantees } = task;
  const { limitMs, signal } = options;
  const parts = [first];
  const all = [...first.outcomes];
  // Nobody wants to wait for a hang a dozen times. After the first one, all further hangs share one limit.
  let hasHung = false;
  let sharedMs = limitMs * SHARE_AFTER_HANG;
  const shareOf = (id: string) =>
    sharedMs / (guarantees.length - guarantees.findIndex((each) => each.id === id));
  for (let last = first; all.length < guarantees.length && signal?.aborted !== true;) {
    const [lost, ...others] = guarantees.slice(all.length) as [GuaranteeInfo, ...GuaranteeInfo[]];
    const hangs = last.cut === 'endless' || last.cut === 'stalled';
    all.push(cutShort(lost, hangs && hasHung ? 'early' : (last.cut ?? 'exit'), task));
    options.onVerdict?.(lost.id);
    if (hangs && hasHung) sharedMs -= shareOf(lost.id);
    hasHung ||= hangs;
    if (others.length === 0) break;
    const limitOf = hasHung ? shareOf : undefined;
    last = await judgeInWorker({ ...task, guarantees: others }, { ...options, limitOf });
    parts.push(last);
    all.push(...last.outcomes);
  }
  return {
    outcomes: all,
    rejected: parts.find((part) => part.rejected !== undefined)?.rejected,
    printed: parts.flatMap(({ printed }) => printed),
    isComplete: false,
  };
}

/** Whether a guarantee never finished. */
export function isHang(result: ReportedResult): boolean {
  return failureFactsOf(result).kind === 'hang';
}

/** The outcome of a guarantee whose process ended before it said anything. */
function cutShort(
  { id, kind, promise, points, marking }: GuaranteeInfo,
  cut: keyof typeof CUT,
  { attempt, options: { seed = DEFAULT_SEED, reportFormat } }: ToJudge,
): Outcome {
  const sentence = `${CUT[cut]} in ${basename(attempt)}.`;
  const diagnosis = { kind: cut === 'endless' || cut === 'stalled' ? 'hang' : 'error' } as const;
  const finding = {
    id,
    promise,
    sentence,
    how: 'error',
    diagnosis,
    marks: [],
    schedule: [],
  } as const;
  return {
    id,
    kind,
    promise,
    verdict: 'error',
    points: 0,
    of: points,
    marking,
    runs: 0,
    ms: 0,
    seed,
    ...report(finding, reportFormat),
    shrunk: undefined,
    covered: {},
    failing: undefined,
    explored: undefined,
    picture: undefined,
  };
}

/** The part of one guarantee's CPU time that all hangs after the first have together. */
const SHARE_AFTER_HANG = 0.6;
/** The pool times out so many times sooner, by the clock. Nothing is lost, because a single worker then tries again. */
const POOL_TIMEOUT_DIVISOR = 2;
const NEVER_FINISHED = 'This never finished, so we stopped it.';
const CUT = {
  endless: `${NEVER_FINISHED} Look for work without an end`,
  stalled: `${NEVER_FINISHED} It didn't use the processor. Try again, or look for code that waits`,
  early:
    'We stopped this early, because another guarantee never finished. Look for work without an end',
  memory: 'This used up all memory. Look for something that keeps growing',
  exit: 'This ended its own process. Look for the cause',
  odd: "This sent a result that isn't the tests' own, so none counts. Look for code that meddles with the harness",
} as const;
