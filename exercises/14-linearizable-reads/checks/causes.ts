import {
  breaksLaw,
  list,
  type ProcessId,
  show,
  type Trace,
  type TraceEvent,
  violated,
} from '#harness';
import type { AnyMessage } from './messages.ts';

/** For each server, where in the trace the newest question was sent that it's known to have got. */
type Heard = Readonly<Record<ProcessId, number>>;

interface Judged {
  readonly onlyValues?: boolean;
  /** Asked at the first value that's too old. */
  readonly mayBeOld?: () => boolean;
}

/**
 * Judges why each value went out, so a run doesn't have to be unlucky as well. Since the read first arrived, enough
 * servers were asked and have answered that the others can't elect a leader. And the value was the committed one at
 * some moment since then. Messages of any type count, also by way of other servers.
 *
 * @throws Broken
 */
export function checkCauses(trace: Trace, ids: readonly ProcessId[], what: Judged = {}): void {
  const known = what.onlyValues ? valueJudges : causeJudges;
  if (!known.has(trace)) known.set(trace, judgeOf(trace, ids, what));
  known.get(trace)?.();
}

/** A walk asks after each move, so each run has a judge that goes on where it was. */
const valueJudges = new WeakMap<Trace, () => void>();
const causeJudges = new WeakMap<Trace, () => void>();

function judgeOf(
  trace: Trace,
  ids: readonly ProcessId[],
  { onlyValues, mayBeOld }: Judged,
): () => void {
  let isExcused: boolean | undefined;
  const heard = new Map<ProcessId, Heard>(ids.map((id) => [id, {}]));
  const carried = new Map<number, Heard>();
  const reads = new Map<string, { readonly arrival: TraceEvent; readonly oldest: number }>();
  const writes = new Map<string, string | undefined>();
  const committed: { readonly value: string | null; readonly at?: TraceEvent }[] = [
    { value: null },
  ];
  let lastAnswer: TraceEvent | undefined;
  const see = (event: TraceEvent): void => {
    if (event.kind !== 'send' && event.kind !== 'deliver') return;
    const { process: id, from, to, index, cause = 0 } = event;
    const own = heard.get(id);
    if (own === undefined) return;
    if (heard.has(from) && heard.has(to)) {
      if (onlyValues) return;
      if (event.kind === 'send') carried.set(index, own);
      else {
        heard.set(id, merged(own, { ...carried.get(cause), [id]: cause }));
        lastAnswer = event;
      }
      return;
    }
    const message = event.message as AnyMessage;
    if (!('id' in message)) return;
    const key = `${message.id} ${event.kind === 'send' ? to : from}`;
    if (message.type === 'Write' && !writes.has(key)) writes.set(key, message.value);
    if (message.type === 'Done') {
      const value = writes.get(key);
      if (value !== undefined) committed.push({ value, at: event });
      writes.set(key, undefined);
    }
    if (message.type === 'Read') {
      heard.set(id, { ...own, [id]: index });
      if (!reads.has(key)) reads.set(key, { arrival: event, oldest: committed.length - 1 });
    }
    const read = reads.get(key);
    if (message.type !== 'Value' || read === undefined) return;
    const { arrival, oldest } = read;
    const gave = () => `${id} gave ${to} ${show(message.value)}`;
    const fresh = ids.filter((it) => it !== id && (own[it] ?? -1) >= arrival.index);
    if (!onlyValues && 2 * (fresh.length + 1) < ids.length) {
      const who = fresh.length === 0 ? 'no server' : `only ${list(fresh)}`;
      const why = `${who} had answered a question that was sent after this read arrived`;
      const risk = `The other ${ids.length - fresh.length - 1} servers may have a new leader, and a newer value.`;
      const isSince = lastAnswer?.process === id && lastAnswer.index > arrival.index;
      violated(
        `${gave()}, although ${why}. ${risk}`,
        trace,
        arrival,
        isSince ? lastAnswer : undefined,
        event,
      );
    }
    if (committed.findLastIndex(({ value }) => value === message.value) < oldest) {
      if ((isExcused ??= mayBeOld?.())) return;
      const { value, at } = committed[oldest] ?? {};
      const sentence = `${gave()}, although the committed value was ${show(value)} when this read arrived.`;
      breaksLaw('linearizable', sentence, trace, at, arrival, event);
    }
  };
  let seen = 0;
  return () => {
    for (const { events } = trace; seen < events.length; seen++) see(events[seen] as TraceEvent);
  };
}

function merged(a: Heard, b: Heard): Heard {
  const both = { ...a };
  for (const id in b) both[id] = Math.max(a[id] ?? -1, b[id] ?? -1);
  return both;
}
