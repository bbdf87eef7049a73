// Lets time pass in a table about workers, and injects the faults that its rows have planned for PUTs.
import type { ProcessId } from '#harness';
import { answerMs, leaseMs, type Message, renewMs } from '../lease-fencing.ts';
import { WORKERS } from './cluster.ts';
import type { LeaseRun } from './context.ts';
import { conflicts } from './store.ts';

/** Requests that are held back are looked at this often. */
const STEP_MS = 10;

/** Long enough for a request and its answer, even if the request is held back for a step. */
export const roundTripMs = (run: LeaseRun) => Math.max(2 * STEP_MS, 5 * Number(run.latencyMs));

/**
 * Lets `ms` pass. While a fault is planned, the network holds back requests to the store, and they're forwarded one by
 * one.
 */
export function passTime(run: LeaseRun, ms: number): void {
  const { context } = run;
  const endMs = run.nowMs + ms;
  for (const id of WORKERS) {
    if (context.nextPut !== undefined || context.stuck.has(id)) run.hold(id, 'store');
    else run.release(id, 'store');
  }
  let seen = -1;
  while ((context.nextPut !== undefined || context.stuck.size > 0) && run.nowMs < endMs) {
    run.runFor(Math.min(STEP_MS, endMs - run.nowMs));
    if (run.trace.length === seen) continue;
    for (const id of WORKERS) forwardRequests(run, id);
    seen = run.trace.length;
  }
  if (run.nowMs < endMs) {
    for (const id of WORKERS) run.release(id, 'store');
    run.runFor(endMs - run.nowMs);
  }
  if (context.stuck.size > 0) context.lastFaultMs = run.nowMs;
}

/** Delivers a worker's held requests, except for PUTs that are stuck. The first PUT gets the planned fault. */
function forwardRequests(run: LeaseRun, id: ProcessId): void {
  const { context } = run;
  for (const message of run.held(id, 'store') as readonly Message[]) {
    const isPut = message.type === 'PUT';
    if (isPut && context.stuck.has(id)) continue;
    const isIt = (each: unknown) => each === message;
    const fate = isPut ? context.nextPut : undefined;
    if (fate !== undefined) {
      context.nextPut = undefined;
      context.lastFaultMs = run.nowMs;
    }
    if (fate === 'gets a 409') run.call('store', 'is busy', conflicts(1));
    if (fate === 'loses its answer') run.hold('store', id);
    if (fate === 'gets lost') run.lose(id, 'store', isIt);
    else run.deliver(id, 'store', isIt);
    if (fate === 'loses its answer') run.runFor(0).lose('store', id).release('store', id);
  }
}

/**
 * Waits until a worker has no request under way. During a renewal, not even right code knows the ETag with which to free
 * the lock.
 */
export function waitUntilBetweenRenewals(run: LeaseRun, id: ProcessId): void {
  for (let ms = 0; ms < leaseMs; ms += STEP_MS) {
    const last = run.trace.events.findLast(
      (each) => each.process === id && 'message' in each && 'request' in (each.message as object),
    );
    const ageMs = run.nowMs - (last?.at ?? 0);
    // Its last request is answered or has timed out, and its next renewal is still a few steps away.
    if (ageMs > answerMs && ageMs < renewMs - 4 * STEP_MS) return;
    passTime(run, STEP_MS);
  }
}
