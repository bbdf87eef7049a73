// The fast way to judge an exercise: several worker processes (judge-worker.ts) take jobs from one queue. A job is a
// whole guarantee, or one of the small systems that a model-checked guarantee explores. The pool gives up on anything
// unusual, and judge-in-workers.ts then falls back on a single worker.
import type { ChildProcess } from 'node:child_process';
import type { Outcome } from '../../teaching/guarantee/judge.ts';
import type { SearchedSystem } from '../../engine/search/search-result.ts';
import type { GuaranteeInfo } from '../exercises/listed-guarantees.ts';
import { checkedMessage } from './check-message.ts';
import type { PoolJob, WorkerMessage, ToJudge } from './judge-worker.ts';
import { sandboxFor } from './sandbox.ts';
import { poolSize, takeWorker, keepPreforked } from './prefork.ts';

export interface PoolOptions {
  /** The number of processes. Default: `poolSize()`. */
  readonly size?: number;
  /** The guarantee to begin with. */
  readonly first?: string | undefined;
  /**
   * Gets each outcome as soon as it's known, in any order. If it returns a promise, the worker leaves the pool until that
   * resolves, so that a more urgent task finds a warm one.
   */
  readonly onJudged?: ((outcome: Outcome) => Promise<void> | undefined) | undefined;
  /** Ends the run. What it returns then means nothing. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Judges the guarantees of one exercise side by side, and the small systems of an exhaustive one, too. Each process
 * takes the next job when it's free. Afterwards they stay for the next attempt, which they judge several times faster.
 *
 * @returns the outcomes in their order. Undefined if the attempt did anything but run: if it printed, hung, took a
 *   process down, or sent an odd message. A single process then has to find out in which order that happens.
 */
export async function judgeInPool(
  task: ToJudge,
  timeoutMs: number,
  { first, onJudged, signal, size = poolSize() }: PoolOptions,
): Promise<readonly Outcome[] | undefined> {
  const workerSandbox = await sandboxFor(task);
  const take = () => takeWorker(true, workerSandbox);
  const children = new Set(await Promise.all(Array.from({ length: size }, take)));
  let queue: JobQueue | undefined;
  const idle = new Set<ChildProcess>();
  const jobs = new Map<ChildProcess, PoolJob>();
  const dismiss = (child: ChildProcess, isClean: boolean) => {
    for (const each of [children, idle, jobs]) each.delete(child);
    child.removeAllListeners('message').removeAllListeners('exit');
    for (const stream of [child.stdout, child.stderr]) stream?.removeAllListeners('data');
    if (isClean && workerSandbox === undefined) keepPreforked(child);
    else child.kill('SIGKILL');
  };
  const loans: Promise<void>[] = [];
  let isOver = false;
  const outcomes = await new Promise<readonly Outcome[] | undefined>((resolve) => {
    const giveUp = () => resolve(undefined);
    const timeout = setTimeout(giveUp, timeoutMs).unref();
    const heard = (child: ChildProcess, message: unknown) => {
      const said = checkedMessage(message, task.guarantees);
      if (said === undefined || idle.has(child) || !answers(said, jobs.get(child))) {
        idle.delete(child);
        child.removeAllListeners('message');
        return giveUp();
      }
      timeout.refresh();
      if (said.kind === 'loaded') queue ??= new JobQueue(task.guarantees, said.systems, first);
      if (said.kind === 'searched') queue?.searched(said.id, said.system, said.searched);
      if (said.kind === 'judged') queue?.outcomes.set(said.outcome.id, said.outcome);
      const urgent = said.kind === 'judged' ? onJudged?.(said.outcome) : undefined;
      if (urgent) loans.push(lend(child, urgent));
      else idle.add(child);
      for (const each of idle) {
        const job = queue?.next();
        if (job === undefined) break;
        idle.delete(each);
        jobs.set(each, job);
        each.send(job, () => {});
      }
      const all = queue?.all();
      // What the last job printed is on its way, and comes before this.
      if (all !== undefined) setImmediate(resolve, all);
    };
    const enlist = (child: ChildProcess) => {
      children.add(child);
      child.on('message', (said: unknown) => heard(child, said)).once('exit', giveUp);
      for (const stream of [child.stdout, child.stderr]) stream?.on('data', giveUp);
      child.send({ ...task, takesJobs: true } satisfies ToJudge, () => {});
    };
    const lend = async (child: ChildProcess, until: Promise<void>) => {
      dismiss(child, true);
      await until;
      if (isOver || !queue?.hasJobs()) return;
      const next = await take();
      if (isOver) dismiss(next, true);
      else enlist(next);
    };
    if (signal?.aborted) giveUp();
    signal?.addEventListener('abort', giveUp);
    children.forEach(enlist);
  });
  isOver = true;
  const endsWell = outcomes !== undefined || signal?.aborted === true;
  for (const child of children) dismiss(child, endsWell && idle.has(child));
  await Promise.all(loans);
  return outcomes;
}

/** The order in which a pool begins its guarantees. */
export function judgingOrder(ids: readonly string[], first: string | undefined): readonly string[] {
  return ids.toSorted((a, b) => Number(b === first) - Number(a === first));
}

/** Whether a message is the answer to a job. Before its first one, a worker loads. */
function answers(said: WorkerMessage, job: PoolJob | undefined): boolean {
  if (job === undefined) return said.kind === 'loaded';
  if (job.system === undefined) return said.kind === 'judged' && said.outcome.id === job.id;
  return said.kind === 'searched' && said.id === job.id && said.system === job.system;
}

/** The queue of jobs for one exercise, and their results. */
class JobQueue {
  readonly outcomes = new Map<string, Outcome>();
  readonly #ids: readonly string[];
  readonly #jobs: PoolJob[];
  /** For each divided guarantee: the number of its systems that aren't searched yet, and those in which it holds. */
  readonly #divided = new Map<string, { open: number; holds: Record<number, SearchedSystem> }>();

  constructor(
    guarantees: readonly GuaranteeInfo[],
    systemsOf: readonly number[],
    first: string | undefined,
  ) {
    this.#ids = guarantees.map(({ id }) => id);
    const jobsOf = (id: string): readonly PoolJob[] => {
      const systems = systemsOf[this.#ids.indexOf(id)] ?? 0;
      if (systems < 2 || id === first) return [{ id }];
      this.#divided.set(id, { open: systems, holds: {} });
      // The last ones are the largest. If they began last, all other processes would wait for them.
      return Array.from({ length: systems }, (_, i) => ({ id, system: systems - 1 - i }));
    };
    this.#jobs = judgingOrder(this.#ids, first).flatMap(jobsOf);
  }

  hasJobs(): boolean {
    return this.#jobs.length > 0;
  }

  next(): PoolJob | undefined {
    const job = this.#jobs.shift();
    return job && { ...job, isLast: this.#jobs.length === 0 };
  }

  /** Once all systems are searched, one process adds them up. It searches again where something broke. */
  searched(id: string, system: number, searched: SearchedSystem | undefined): void {
    const parts = this.#divided.get(id);
    if (parts === undefined) return;
    if (searched !== undefined) parts.holds[system] = searched;
    if (--parts.open === 0) this.#jobs.unshift({ id, searched: parts.holds });
  }

  /** The outcomes in their order. Undefined as long as one is missing. */
  all(): readonly Outcome[] | undefined {
    const all = this.#ids.flatMap((id) => this.outcomes.get(id) ?? []);
    return all.length === this.#ids.length ? all : undefined;
  }
}
