// What a table about workers keeps from row to row: who has work, and which faults are in effect.
import type { ProcessId, Run } from '#harness';
import { isRunning } from '../../shared/timers.ts';
import type { Message } from '../lease-fencing.ts';
import { Limits } from './limits.ts';
import { type Past, tokenIn } from './state.ts';

export class Context {
  readonly limits: Limits = new Limits();
  /** Workers with a task that isn't finished. */
  readonly wanting = new Set<ProcessId>();
  readonly paused = new Set<ProcessId>();
  /** Workers whose PUTs the network holds back. */
  readonly stuck = new Set<ProcessId>();
  /** Workers that got the lease, and had no chance to find out that it's gone. */
  readonly believing = new Set<ProcessId>();
  /** Since when no fault has kept each worker from taking the lease. */
  readonly ableSinceMs = new Map<ProcessId, number>();
  /** The last token of each worker's earlier tasks. */
  readonly spentTokens = new Map<ProcessId, number>();
  /** The attempt's token behind a cell such as `holds 1`. */
  readonly tokenOfCell = new Map<string, number>();
  /** The processes that a row `at first …` has set up. */
  readonly prepared = new Set<ProcessId>();
  /** The fault that a row has planned for the next PUT of any worker. */
  nextPut: 'gets a 409' | 'gets lost' | 'loses its answer' | undefined;
  /** The last time that a request failed, or a worker was held up. */
  lastFaultMs = -Infinity;
}

export type LeaseRun = Run<Message, Past, Context>;

/** Whether a worker has read the balance, and is working until a row says that it finishes. */
export function isAtWork({ trace }: LeaseRun, id: ProcessId): boolean {
  return isRunning(trace, id, 'work');
}

/** The note in which a worker last said that it holds the lease, and its token. */
export function lastLease({ trace }: LeaseRun, id: ProcessId) {
  const note = trace.all('note').findLast((each) => each.process === id && tokenIn(each));
  return note && { note, token: tokenIn(note) as number };
}
