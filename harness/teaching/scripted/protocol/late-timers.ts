// An obligation only knows that something hasn't happened. If the process has left that work to a timer which takes too
// long, or which keeps setting itself again, the failure has to say so, or people would look for a missing line.
import type { Trace } from '../../../engine/simulator/trace.ts';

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
