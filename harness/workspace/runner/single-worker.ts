// Supervises one worker process (judge-worker.ts) that judges guarantees one after the other. It checks each message
// and their order, limits the CPU time between them, and reports how far the worker got and why it ended. That's slower
// than the pool, but it can tell which guarantee hangs or crashes.
import type { ChildProcess } from 'node:child_process';
import { printError } from '../../base/invocation.js';
import type { Quiz } from '../../teaching/quiz/quiz.ts';
import { checkedMessage } from './check-message.ts';
import type { WorkerMessage, ToJudge } from './judge-worker.ts';
import type { WorkerOutcome } from './printed.ts';
import { type Overdue, processorLimit } from './processor-limit.ts';
import { sandboxFor } from './sandbox.ts';
import { startProcess, takeWorker } from './prefork.ts';

/** The results of a worker, as far as it got. */
export interface WorkerResult {
  /** Whether the tests and the attempt have loaded. */
  readonly isLoaded: boolean;
  readonly outcomes: readonly WorkerOutcome[];
  /** If the task has asked for one, and the worker got that far. */
  readonly quiz?: Quiz | undefined;
  /** The first rejected promise that nothing handled, in words. */
  readonly rejected: string | undefined;
  /** The last lines that the code printed outside of processes; inside they stand in the diagrams. */
  readonly printed: readonly string[];
  /** Why the process ended before everything was judged, if it did. After an `odd` message, no outcome counts. */
  readonly cut: Overdue | 'memory' | 'exit' | 'odd' | undefined;
}

export interface WorkerOptions {
  /** The CPU time for loading, and for each guarantee. */
  readonly limitMs: number;
  /** A guarantee's CPU time, if it's less than `limitMs`. */
  readonly limitOf?: ((id: string) => number) | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Gets the id of each guarantee that has its verdict. */
  readonly onVerdict?: ((id: string) => void) | undefined;
}

/**
 * Judges guarantees in a process of its own.
 *
 * Code that runs away is stopped inside that process (engine/simulator/runaway.ts). The limit is for the rest, such as a
 * regular expression. If a process doesn't get the processor at all, a new one tries again from that guarantee on.
 */
export async function judgeInWorker(
  task: ToJudge,
  options: WorkerOptions,
  tries = MAX_TRIES,
): Promise<WorkerResult> {
  const first = await judgeOnce(task, options);
  const left = (first.outcomes.length > 0 ? MAX_TRIES : tries) - 1;
  if (first.cut !== 'stalled' || left === 0) return first;
  const guarantees = task.guarantees.slice(first.outcomes.length);
  const rest = await judgeInWorker({ ...task, guarantees }, options, left);
  if (rest.cut === 'odd' || !first.isLoaded || task.quiz) return rest;
  const outcomes = [...first.outcomes, ...rest.outcomes];
  const printed = [...first.printed, ...rest.printed].slice(-MAX_LINES);
  return { ...first, outcomes, printed, rejected: first.rejected ?? rest.rejected, cut: rest.cut };
}

async function judgeOnce(task: ToJudge, options: WorkerOptions): Promise<WorkerResult> {
  const { limitMs, limitOf, signal = new AbortController().signal } = options;
  const { isForeign, guarantees, debugPort } = task;
  const child =
    task.isInBackground && !isForeign
      ? await startProcess('judgeWorker', debugPort === undefined)
      : await takeWorker(debugPort === undefined, await sandboxFor(task));
  const stop = killedOnAbort(child, signal);
  const outcomes: WorkerOutcome[] = [];
  let quiz: Quiz | undefined;
  let rejected: string | undefined;
  let printed = '';
  let overdue: Overdue | undefined;
  let isOdd = false;
  const limit = (ms = limitMs) =>
    processorLimit([child.pid as number], ms, (why) => {
      overdue = why;
      stop();
    });
  let cancelLimit = limit();
  // Each message is due only once. Otherwise a flood of them would put off the timeout for ever.
  const inTurn = [
    'loaded',
    ...guarantees.flatMap(({ id }) => [`judging ${id}`, `judged ${id}`]),
    ...(task.quiz ? ['quiz'] : []),
    ...(debugPort === undefined ? [] : ['debugging', 'debugged']),
  ];
  const anyTime = new Set(['rejected']);
  const isDue = (name: string) => anyTime.delete(name) || inTurn.shift() === name;
  let isLoaded = false;
  child.on('message', (message: unknown) => {
    const said = isOdd ? undefined : checkedMessage(message, guarantees);
    if (said === undefined || !isDue(nameOf(said))) {
      isOdd = true;
      return stop();
    }
    cancelLimit();
    cancelLimit = limit(said.kind === 'judging' ? limitOf?.(said.id) : limitMs);
    if (said.kind === 'loaded') isLoaded = true;
    if (said.kind === 'judged') outcomes.push(said.outcome);
    if (said.kind === 'judged') options.onVerdict?.(said.outcome.id);
    if (said.kind === 'quiz') quiz = said.quiz;
    if (said.kind === 'rejected') rejected = said.sentence;
    if (said.kind === 'debugging') cancelLimit();
    if (said.kind === 'debugged') setTimeout(stop, FAREWELL_MS).unref();
  });
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (text: string) => {
      printed = (printed + text).slice(-MAX_PRINTED);
    });
  }
  child.send(task, () => {});
  await new Promise((resolve) => child.once('close', resolve));
  cancelLimit();
  signal.removeEventListener('abort', stop);
  const isOver = isLoaded && guarantees.length === outcomes.length && !task.quiz === !quiz;
  const isFull = /heap out of memory|invalid size error/.test(printed);
  return {
    isLoaded: isLoaded && !isOdd,
    outcomes: isOdd ? [] : outcomes,
    quiz: isOdd ? undefined : quiz,
    rejected,
    printed: isFull || printed === '' ? [] : printed.trimEnd().split('\n').slice(-MAX_LINES),
    cut: isOdd ? 'odd' : isOver ? undefined : (overdue ?? (isFull ? 'memory' : 'exit')),
  };
}

/** What a message is, and about which guarantee: `judged agreement`. */
function nameOf(said: WorkerMessage): string {
  if (said.kind === 'judged') return `judged ${said.outcome.id}`;
  return 'id' in said ? `${said.kind} ${said.id}` : said.kind;
}

/**
 * Kills the child when `signal` aborts. Returns the listener, which the caller can also call to kill the child at once.
 */
function killedOnAbort(child: ChildProcess, signal: AbortSignal): () => void {
  const stop = () => child.kill('SIGKILL');
  signal.addEventListener('abort', stop);
  if (signal.aborted) stop();
  return stop;
}

process.once('SIGINT', () => {
  printError(STOPPED);
  process.exit(130);
});
process.once('SIGTERM', () => process.exit(143));

/** How many processes may stall on one guarantee before we give up. A new process helps if one was suspended. */
const MAX_TRIES = 3;
/** The time that a debugger has to get the last lines, and to disconnect. */
const FAREWELL_MS = 500;
const STOPPED = '\nStopped. Your files are as you saved them.\nNext: npm start\n';
/** How many characters of a worker's output are kept, from the end. */
const MAX_PRINTED = 10_000;
const MAX_LINES = 10;
