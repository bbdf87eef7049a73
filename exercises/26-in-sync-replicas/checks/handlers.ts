// A broker may leave its reaction to a short timer (docs/process.md). So one step of a broker can have several
// handlers: that of a message or a given timer, and then those of its own timers.
import type { Trace, TraceEvent } from '#harness';

/** The timers of the given code. Only a move makes one of them run out. */
export const GIVEN_TIMERS = ['fetch', 'heartbeat', 'lag'];

const isDeferred = (event: TraceEvent) =>
  event.kind === 'timeout' && !GIVEN_TIMERS.includes(event.timer);

const beginsStep = (event: TraceEvent) =>
  ['deliver', 'timeout', 'step', 'restart'].includes(event.kind) && !isDeferred(event);

/** The index of the message or given timer that an effect, such as a send, is a reaction to. */
export function findTrigger({ events }: Trace, effect: TraceEvent): number {
  let { index } = effect;
  while (index > 0 && !beginsStep(events[index]!)) index--;
  return index;
}

/**
 * Marks for a diagram, with the timer at their end to which the last one has left its work. Otherwise the report would
 * show the code that fills a queue, and not the code that has decided.
 */
export function withReaction(trace: Trace, marks: readonly (TraceEvent | undefined)[]) {
  const last = marks.findLast((mark) => mark !== undefined);
  if (last === undefined || !beginsStep(last)) return marks;
  let handler = last;
  for (const event of trace.events.slice(last.index + 1)) {
    const isEffect = ['send', 'write', 'note'].includes(event.kind);
    if (isEffect || event.process !== last.process || beginsStep(event)) break;
    if (isDeferred(event)) handler = event;
  }
  return handler === last ? marks : [...marks, handler];
}
