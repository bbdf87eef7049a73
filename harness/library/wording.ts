import { changedFields } from '../engine/simulator/changes.ts';
import type { Sentences, Trace, TraceEvent } from '../engine/simulator/trace.ts';
import { withFieldNames } from '../engine/story/field-names.ts';
import { label } from '../engine/story/label.ts';
import { shorten } from '../engine/text/wrap.ts';
import { envelopeOf, requestOf } from './timeline/exchanges.ts';

/** Makes a counterexample readable without a formatter: objects keep their field names, and a timer names its request. */
export function addWording(trace: Trace): void {
  const says: Sentences = new Proxy(trace.says ?? {}, {
    get: (known, type: string) => (Object.hasOwn(known, type) ? known[type] : messageText),
  });
  const origins = originsIn(trace);
  trace.says = says;
  trace.timeouts = (timer, index = -1) => {
    const origin = origins.get(index);
    if (origin === undefined) return undefined;
    const what =
      origin.kind === 'step' ? origin.label : `${origin.from}'s ${label(origin.message, says)}`;
    const changes = trace.changes?.get(index);
    const names = changes ? changedFields(changes).map(({ name }) => name) : [];
    const effect = names.length > 0 ? `, changes ${names.join(', ')}` : '';
    return `timer ${timer}, set by ${shorten(what, MAX_ORIGIN_LETTERS)}${effect}`;
  };
}

/** `take {amount=7} #3` for a request or a response, and `vote term=2` for any other message. */
function messageText(message: Readonly<Record<string, unknown>>): string {
  const { type, body, $headers, $request, $response } = message;
  const id = $request ?? $response;
  if (id === undefined) return withFieldNames(message);
  const argument = body === undefined ? [] : [withFieldNames([body]).slice(1, -1)];
  const headers = $headers === undefined ? [] : [withFieldNames($headers)];
  return [label(type), ...argument, ...headers, id].join(' ');
}

type Origin = Extract<TraceEvent, { kind: 'step' | 'deliver' }>;

/**
 * By the index of an entry: the call or request that its process was working on. Responses carry that on.
 * A timer only hands on a request that is still unanswered, or a loop would name its first cause forever.
 */
export function originsIn({ events }: Trace): ReadonlyMap<number, Origin | undefined> {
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

/** A row of the diagram has about 70. */
const MAX_ORIGIN_LETTERS = 44;
