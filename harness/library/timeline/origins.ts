// Traces each event back to its origin: the call or incoming request that its process was working on. A report can
// then say why a timer was set, or a field changed.
import type { Trace, TraceEvent } from '../../engine/simulator/trace.ts';
import { envelopeOf, requestOf } from './exchanges.ts';

type Origin = Extract<TraceEvent, { kind: 'step' | 'deliver' }>;

/**
 * Maps each event's index to its origin. When a response arrives, its process resumes the origin for which it sent the
 * request. The effects of a timer only inherit a request that is still unanswered, or a polling loop would name its
 * first cause forever.
 */
export function findOrigins({ events }: Trace): ReadonlyMap<number, Origin | undefined> {
  const origins = new Map<number, Origin | undefined>();
  const waiting = new Map<string, Origin | undefined>();
  const answered = new Set<string>();
  const isOpen = (origin?: Origin) =>
    origin?.kind === 'deliver' && !answered.has(requestOf(origin) as string);
  for (const event of events) {
    const { $request, $response } = envelopeOf(event);
    let origin = event.kind === 'step' ? event : origins.get(event.cause ?? -1);
    if (events[event.cause ?? -1]?.kind === 'timeout' && !isOpen(origin)) origin = undefined;
    if (event.kind === 'send' && $response) answered.add(requestOf(event) as string);
    if (event.kind === 'deliver')
      origin = $request ? event : waiting.get(`${event.to} ${$response}`);
    if (event.kind === 'send' && $request) waiting.set(`${event.from} ${$request}`, origin);
    origins.set(event.index, origin);
  }
  return origins;
}
