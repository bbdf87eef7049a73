// An operation has several messages, and each process may take a while to react to each. Those waits add up, so a
// client can run out of time although nobody is stuck. This file tells the two apart.
import { type ClientOperation, GRACE_MS, list, type Trace } from '#harness';

/**
 * When an operation last got further, in ms: a message arrived on one of its client's links for the first time.
 * Repeated messages don't count, so a client that asks again for ever makes no progress.
 */
export function lastProgressMs({ by, at = 0, index = 0 }: ClientOperation, trace: Trace): number {
  const firstArrivals = new Map<string, number>();
  for (const event of trace.events.slice(index)) {
    if (event.kind !== 'deliver' || (event.cause ?? 0) < index) continue;
    if (event.from !== by && event.to !== by) continue;
    const { type, request } = event.message as { readonly type: string; readonly request?: number };
    firstArrivals.getOrInsert(`${event.from} ${event.to} ${type} ${request}`, event.at);
  }
  return Math.max(at, ...firstArrivals.values());
}

/** Whether an operation was given up in time while it was still getting further, because work was left to short timers. */
export function hasRunOutOfTime(
  operation: ClientOperation,
  trace: Trace,
  patienceMs: number,
): boolean {
  const { at = 0, end } = operation;
  if (end?.at === undefined || end.how === 'responded' || end.how === 'crashed') return false;
  if (Math.round(end.at - at) < patienceMs) return false;
  if (shortTimersDuring(operation, trace).length === 0) return false;
  return lastProgressMs(operation, trace) + GRACE_MS >= end.at;
}

/** A sentence about the timers that have used up an operation's time, with a space before it. Empty if none have. */
export function remarkOnWaits(
  operation: ClientOperation,
  trace: Trace,
  patienceMs: number,
): string {
  if (!hasRunOutOfTime(operation, trace, patienceMs)) return '';
  const timers = [...new Set(shortTimersDuring(operation, trace).map(({ timer }) => `'${timer}'`))];
  const noun = timers.length === 1 ? 'timer' : 'timers';
  return ` Work was left to the ${noun} ${list(timers)}, and those waits count towards the ${patienceMs} ms.`;
}

function shortTimersDuring({ index = 0, end }: ClientOperation, trace: Trace) {
  return trace
    .all('timer-set')
    .filter((each) => each.ms <= GRACE_MS && each.index > index && each.index < (end?.index ?? 0));
}
