// What the tables and walks allow for code that leaves its reactions to short timers (docs/process.md).
import { GRACE_MS, type Trace } from '#harness';
import { findDeferredWork } from '../../shared/deferred-work.ts';
import type { Message } from '../lease-fencing.ts';
import { GIVEN_TIMERS, type World } from './cluster.ts';
import type { Action } from './state.ts';

/** The worker writes to the ledger, the ledger answers, and the worker frees the lock. Each step may be put off. */
const MAX_WAIT_MS = 3 * GRACE_MS;
/** The longest latency of any run, so that what a timer has sent arrives within one step. */
const STEP_MS = 10;

/** Lets time pass while the ledger or this worker has work left to a timer, and until its last message has arrived. */
export function awaitDeferredWork(world: World, id: string, passTime: (ms: number) => void): void {
  const isBusy = () =>
    [id, 'ledger'].some(
      (each) =>
        findDeferredWork(world, each, GIVEN_TIMERS) ||
        hasWorkedSince(world.trace, each, world.nowMs - STEP_MS),
    );
  for (let ms = 0; ms < MAX_WAIT_MS && isBusy(); ms += STEP_MS) passTime(STEP_MS);
}

/**
 * Whether a worker has tried to free the lock, but its last renewal was so close to the end of its work that it may not
 * have known the new ETag. The renewal, or the answer to it, may still have been waiting for a short timer.
 *
 * @param lock the last write to the lock, which has that worker's name in it
 */
export function hasCrossedRenewal({ trace }: World, lock: Action): boolean {
  const isOwn = ({ process }: { readonly process: string }) => process === lock.worker;
  const done = trace.all('note').findLast((note) => isOwn(note) && note.text === 'done');
  if (!done || Math.abs(done.at - lock.at) > GRACE_MS + STEP_MS) return false;
  if (!hasWorkedSince(trace, lock.worker, done.at - STEP_MS)) return false;
  return trace.all('send').some((sent) => {
    const message = sent.message as Message;
    return sent.index > done.index && isOwn(sent) && message.type === 'PUT' && !message.lock.holder;
  });
}

/** Whether a process has done some work that it had left to a short timer, later than this time. */
function hasWorkedSince(trace: Trace, id: string, ms: number): boolean {
  for (let index = trace.length - 1; index >= 0 && trace.timeAt(index) > ms; index--) {
    const event = trace.at(index);
    if (event.kind !== 'timeout' || event.process !== id || GIVEN_TIMERS.includes(event.timer))
      continue;
    const set = trace.at(event.cause ?? 0);
    if (set.kind === 'timer-set' && set.ms <= GRACE_MS) return true;
  }
  return false;
}
