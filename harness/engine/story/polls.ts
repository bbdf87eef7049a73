import { STEPS, type Trace, type TraceEvent } from '../simulator/trace.ts';
import { label } from './label.ts';

/**
 * The entries of idle polling: steps that read like two earlier ones, apart from numbers and ids, and only send
 * messages and set timers. A step that sends something new reads differently.
 */
export function pollsIn({ events }: Trace): ReadonlySet<number> {
  const steps = new Map<number, TraceEvent[]>();
  for (const event of events) {
    if (STEPS.has(event.kind) || event.kind === 'lose') steps.set(event.index, [event]);
    else steps.get(event.cause ?? -1)?.push(event);
  }
  const times = new Map<string, number>();
  const polls = new Set<number>();
  for (const [index, entries] of steps) {
    if (!entries.every(({ kind }) => IDLE.has(kind))) continue;
    const text = entries.map(textOf).join();
    times.set(text, (times.get(text) ?? 0) + 1);
    if ((times.get(text) as number) > 2) polls.add(index);
  }
  return polls;
}

function textOf(event: TraceEvent): string {
  if (!('message' in event)) return `${event.process} ${event.kind}`;
  const bare = label(event.message).replaceAll(/[\da-f]+…|[\w-]*\d[\w-]*/g, '#');
  return `${event.kind} ${event.from} ${event.to} ${bare}`;
}

const IDLE = new Set<TraceEvent['kind']>([
  'deliver',
  'lose',
  'timeout',
  'send',
  'timer-set',
  'timer-cancel',
]);
