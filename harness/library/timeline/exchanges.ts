import type { Trace, TraceEvent } from '../../engine/simulator/trace.ts';
import type { Envelope } from '../service.ts';

export function envelopeOf(event: TraceEvent): Partial<Envelope> {
  return Object('message' in event ? event.message : undefined);
}

/** The request that an entry carries, answers or reports as failed, by its client and id: `shop #3`. */
export function requestOf(event: TraceEvent): string | undefined {
  if (event.kind === 'step') {
    if (COMMITS.test(event.label)) return event.label.replace(COMMITS, '$1 $2');
    const [, id, client = event.process] =
      / (#\d+): (?:(\S+) has hung up)?/.exec(event.label) ?? [];
    return id && `${client} ${id}`;
  }
  if (!('message' in event)) return undefined;
  const { $request, $response } = envelopeOf(event);
  return $request ? `${event.from} ${$request}` : $response && `${event.to} ${$response}`;
}

/** The step in which a database commits a write outside a transaction, a moment after it ran. */
const COMMITS = /^commits (.+)'s (#\d+)$/;

/** Looks up which entries of a trace belong together. */
export class Exchanges {
  readonly #trace: Trace;
  readonly #effects = new Map<number | undefined, TraceEvent[]>();
  readonly #byRequest = new Map<string | undefined, TraceEvent[]>();
  readonly #usualMs: number;

  constructor(trace: Trace) {
    this.#trace = trace;
    for (const event of trace.events) {
      if (event.cause !== undefined) addTo(this.#effects, event.cause, event);
      if (requestOf(event) !== undefined) addTo(this.#byRequest, requestOf(event), event);
    }
    this.#usualMs = trace
      .all('deliver')
      .reduce((least, event) => Math.min(least, this.#travelMs(event) || least), Infinity);
  }

  /** What a step did, or what became of a message that was sent. */
  effectsOf({ index }: TraceEvent): readonly TraceEvent[] {
    return this.#effects.get(index) ?? [];
  }

  causeOf({ cause = -1 }: TraceEvent): TraceEvent | undefined {
    return this.#trace.events[cause];
  }

  /** All entries about the same request, beginning with its sending. */
  around(event: TraceEvent): readonly TraceEvent[] {
    return this.#byRequest.get(requestOf(event)) ?? [];
  }

  isLate(arrival: TraceEvent): boolean {
    return this.#travelMs(arrival) > 2 * this.#usualMs;
  }

  /** Whether a message should have arrived by the end of the run, but hasn't. */
  isHeldUp(sent: TraceEvent): boolean {
    const endMs = this.#trace.timeAt(this.#trace.length - 1);
    return this.effectsOf(sent).length === 0 && endMs - sent.at > 2 * this.#usualMs;
  }

  /** The sending of a request's answer, if that was given at once and no fault has hit it. */
  promptAnswerTo(arrival: TraceEvent): TraceEvent | undefined {
    if (arrival.kind !== 'deliver' || !envelopeOf(arrival).$request) return undefined;
    const answer = this.around(arrival).find(
      ({ kind, index }) => kind === 'send' && index > arrival.index,
    );
    if (answer === undefined) return undefined;
    const step = this.causeOf(answer);
    const waitMs = step?.kind === 'step' && COMMITS.test(step.label) ? this.#usualMs : 0;
    if (answer.at > arrival.at + waitMs) return undefined;
    const isOvertaken = this.#trace.events
      .slice(arrival.index + 1, answer.index)
      .some(({ kind, process }) => kind === 'deliver' && process === arrival.process);
    const isHit =
      this.isHeldUp(answer) ||
      this.effectsOf(answer).some((it) => it.kind !== 'deliver' || this.isLate(it));
    return isOvertaken || isHit ? undefined : answer;
  }

  /** The request that was sent when a timer was set, if its client still waits when the timer runs out. */
  overdueAt(timeout: TraceEvent): TraceEvent | undefined {
    const isSettled = (sent: TraceEvent) =>
      this.around(sent).some(
        ({ kind, process, index }) =>
          (kind === 'deliver' || kind === 'step') &&
          process === sent.process &&
          index < timeout.index,
      );
    return this.#requestsWith(timeout).find((sent) => !isSettled(sent));
  }

  /** Whether a timer ran out to no effect, when the requests that it guarded were over. Fields aren't looked at. */
  isSpent(event: TraceEvent): boolean {
    if (event.kind !== 'timeout' || this.effectsOf(event).length > 0) return false;
    return this.#requestsWith(event).length > 0 && this.overdueAt(event) === undefined;
  }

  #requestsWith(timeout: TraceEvent): readonly TraceEvent[] {
    const siblings = this.#effects.get(this.causeOf(timeout)?.cause) ?? [];
    return siblings.filter((it) => it.kind === 'send' && envelopeOf(it).$request);
  }

  #travelMs(arrival: TraceEvent): number {
    return arrival.at - this.#trace.timeAt(arrival.cause as number);
  }
}

/** Adds a value to the list under a key. */
export function addTo<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [value]);
  else list.push(value);
}
