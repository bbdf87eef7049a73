// An obligation only knows that something hasn't happened. If the process has left that work to a timer which takes too
// long, or which keeps setting itself again, the failure has to say so, or people would look for a missing line.
import type { Trace, TraceEvent } from '../../../engine/simulator/trace.ts';
import { list } from '../../../engine/text/list.ts';

/**
 * A sentence about the timer to which the step at this entry has left its work, with a space before it. It's empty if
 * there's no such timer.
 *
 * @param waitedMs how long the tests have waited
 * @param others the timers that belong to the protocol itself, such as that for an election
 */
export function remarkOnLateTimer(
  trace: Trace,
  step: number,
  waitedMs: number,
  others: readonly string[] = [],
): string {
  const { process } = trace.at(step);
  const since = trace.events.slice(step).filter((event) => event.process === process);
  // A step that sends or writes something probably has its timer for another reason, such as a heartbeat or a retry.
  const isIdle = (index: number) =>
    !since.some(({ cause, kind }) => cause === index && ['send', 'write', 'append'].includes(kind));
  for (const set of since) {
    if (set.cause !== step || set.kind !== 'timer-set' || others.includes(set.timer)) continue;
    const events = since.filter((event) => 'timer' in event && event.timer === set.timer);
    if (events.at(-1)?.kind !== 'timer-set') continue;
    const timeouts = events.filter(({ kind }) => kind === 'timeout');
    const times = timeouts.length === 1 ? 'once' : `${timeouts.length} times`;
    if (timeouts.length === 0 && isIdle(step) && set.ms > waitedMs)
      return ` It set the timer '${set.timer}' to ${set.ms} ms, but the tests only wait for ${waitedMs} ms.`;
    if (timeouts.length > 0 && timeouts.every(({ index }) => isIdle(index)))
      return ` In the ${waitedMs} ms that the tests wait, its timer '${set.timer}' ran out ${times}, and it's running again.`;
  }
  return '';
}

/**
 * For any other failure of a row: a sentence, with a space before it, if a process has put off its reaction to a message
 * for a little too long, with one timer or with several in a row. A rule that this breaks would look like a bug in its
 * logic. A timer of twice the limit is more likely a part of the protocol, such as a retry, so it's left alone.
 */
export function remarkOnLongWait(trace: Trace, limitMs: number): string {
  const sets = trace.all('timer-set').filter(({ ms }) => ms < 2 * limitMs);
  if (sets.length === 0) return '';
  const stepsThatSend = new Set(trace.all('send').map(({ cause }) => cause));
  /** By the entry that set a timer: it and the timers before it, back to a message. */
  const chains = new Map<number, readonly Extract<TraceEvent, { kind: 'timer-set' }>[]>();
  for (const set of sets) {
    if (set.cause === undefined || stepsThatSend.has(set.cause)) continue;
    const step = trace.at(set.cause);
    const before = step.kind === 'deliver' ? [] : chains.get(step.cause ?? -1);
    // A timer that sets itself again is a tick.
    if (before === undefined || before.some(({ timer }) => timer === set.timer)) continue;
    const chain = [...before, set];
    chains.set(set.index, chain);
    const ms = chain.reduce((sum, each) => sum + each.ms, 0);
    if (ms <= limitMs || ms >= 2 * limitMs) continue;
    const timers = `timer${chain.length > 1 ? 's' : ''} ${list(chain.map(({ timer }) => `'${timer}'`))}`;
    return ` ${set.process} left its reaction to the ${timers} for ${Math.round(ms)} ms, but unless the lesson allows more, the tests only wait for ${limitMs} ms.`;
  }
  return '';
}
