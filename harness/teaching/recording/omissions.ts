// Recognizes three mistakes of omission, which don't show in the code that ran last: a timer without a handler, a timer
// that's never set again, and a tally of replies that's never reset. suspects.ts lists the call that should have done
// something first, with a remark, because its lines alone look right.
import { fieldsOf, handlerOf, makersOf, doesWork } from './calls.ts';
import type { CallEvidence } from './clues.ts';
import type { FunctionCall } from './recorder.ts';

/** A call after which something was left undone, and what a screen says about that. */
export interface Omission {
  readonly call: FunctionCall;
  readonly remark: string;
}

export function omissionIn(evidence: CallEvidence): Omission | undefined {
  return unhandledTimer(evidence) ?? stoppedTimer(evidence) ?? staleTally(evidence);
}

/** The call that set a timer, if that ran out, and no timer of its name ever had an effect or reached a handler. */
function unhandledTimer({ calls, events, marks }: CallEvidence): Omission | undefined {
  const causes = new Set(events.map(({ cause }) => cause));
  const handled = new Set(calls.filter(doesWork).map((call) => handlerOf(call).from - 1));
  // Calls are only recorded up to the last mark.
  const past = marks.length > 0 ? events.slice(0, Math.max(...marks) + 1) : events;
  const timeouts = past.filter((event) => event.kind === 'timeout');
  const known = timeouts.filter(({ index }) => causes.has(index) || handled.has(index));
  const names = new Set(known.map(({ timer }) => timer));
  for (const { timer, cause = -1, at } of timeouts.toReversed()) {
    const [call] = names.has(timer) ? [] : makersOf(cause, calls);
    if (call === undefined) continue;
    const setters = [...call.statements.keys()].filter(({ text }) => text.includes('setTimer'));
    const setter = setters.findLast(({ text }) => text.includes(timer)) ?? setters.at(-1);
    if (setter === undefined) continue;
    const remark = `The timer '${timer}' of line ${setter.line} ran out at ${Math.round(at)} ms, and nothing handled it.`;
    return { call, remark };
  }
  return undefined;
}

/**
 * The call that should have set a timer again, if the failure names a timer that an earlier event had stopped. A process
 * stops a timer because of its state, as a leader stops waiting for a leader. So it's the call that left that state.
 */
function stoppedTimer({ calls, main, events, sentence }: CallEvidence): Omission | undefined {
  const handler = handlerOf(main);
  const stop = events
    .slice(0, handler.to)
    .filter(({ process }) => process === main.process)
    .findLast(
      (event) =>
        event.kind === 'restart' || ('timer' in event && sentence?.includes(`'${event.timer}'`)),
    );
  if (stop?.kind !== 'timer-cancel' && stop?.kind !== 'timeout') return undefined;
  if (stop.index >= handler.from - 1) return undefined;
  const isCancelled = stop.kind === 'timer-cancel';
  const state = isCancelled
    ? makersOf(stop.index, calls).flatMap((call) => fieldsOf(call, 'sets'))
    : calls
        .filter((call) => handlerOf(call).from === stop.index + 1)
        .flatMap((call) => fieldsOf(call, 'reads'));
  const call = calls.findLast(
    (each) =>
      handlerOf(each) === handler && fieldsOf(each, 'sets').some((field) => state.includes(field)),
  );
  const remark = `The timer '${stop.timer}' ${isCancelled ? 'was cancelled' : 'ran out'} at ${Math.round(stop.at)} ms, and this didn't set it again.`;
  return call && { call, remark };
}

/** The call that began the last round, if a tally was counted afterwards that still had the replies of an earlier round. */
function staleTally({ calls, main, events }: CallEvidence): Omission | undefined {
  const restart = events
    .slice(0, main.from)
    .findLastIndex(({ kind, process }) => kind === 'restart' && process === main.process);
  const local = calls.filter(({ process, from }) => process === main.process && from > restart);
  const isReply = (call: FunctionCall) => events[handlerOf(call).from - 1]?.kind === 'deliver';
  const sends = ({ from, to }: FunctionCall) =>
    events.slice(from, to).some(({ kind }) => kind === 'send');
  const nth = local.findIndex((call) => !isReply(call) && sends(call));
  const opener = local[nth];
  if (opener === undefined) return undefined;
  const isQueue = (field: string) => local.some((call) => takesFrom(call, field));
  const isStale = (field: string, counter: FunctionCall) => {
    const writers = local
      .slice(local.indexOf(counter) + 1)
      .filter((call) => fieldsOf(call, 'sets').includes(field));
    const reset = writers.find(
      (call) => resets(call, field) || !(isReply(call) || addsToTally(call, field)),
    );
    // Then the tally belongs to a later phase of a round, which resets it.
    if (reset && isReply(reset)) return false;
    const sinceReset = writers.slice(0, reset && writers.indexOf(reset));
    return sinceReset.some((call) => call.site === counter.site && local.indexOf(call) > nth);
  };
  for (const counter of local.slice(0, nth).filter(isReply)) {
    const field = talliesOf(counter).find((each) => !isQueue(each) && isStale(each, counter));
    if (field === undefined) continue;
    // An operation may have several rounds, and a tally belongs to the one that asked for its replies.
    const [asker = opener] = makersOf(findRequest(counter, events), local.slice(0, nth + 1));
    const remark = `This began a new round, but ${field} still had the replies of an earlier one.`;
    return { call: asker, remark };
  }
  return undefined;
}

/** The index of the entry that sent the request whose reply a call has handled, or -1. */
function findRequest(call: FunctionCall, events: CallEvidence['events']): number {
  const causeOf = (index: number) => events[index]?.cause ?? -1;
  const replySent = causeOf(handlerOf(call).from - 1);
  const requestArrived = causeOf(replySent);
  return causeOf(requestArrived);
}

/** The fields whose size a call read, or that it counted up and compared. */
function talliesOf({ statements }: FunctionCall): readonly string[] {
  const code = [...statements.keys()].map(({ text }) => text).join('\n');
  const compared: readonly string[] = code.match(COMPARED) ?? [];
  const counted = code.match(COUNTED_UP)?.filter((field) => compared.includes(field));
  return [...(code.match(MEASURED) ?? []), ...(counted ?? [])];
}

/** Whether a call emptied or replaced a field. */
function resets({ statements }: FunctionCall, field: string): boolean {
  return [...statements].some(
    ([{ text }, { values }]) =>
      [' = ', '.clear(', '.length = '].some((how) => text.includes(field + how)) &&
      [...values.keys()].some(({ role }) => role === 'sets'),
  );
}

/** Whether a call took items out of a field, as from an inbox. A tally only grows until it's reset. */
function takesFrom({ statements }: FunctionCall, field: string): boolean {
  return [...statements.keys()].some(({ text }) =>
    ['.splice(', '.shift(', '.pop('].some((how) => text.includes(field + how)),
  );
}

/** Whether a call put something into a tally, as a candidate does with its own vote. What was there before stays. */
function addsToTally({ statements }: FunctionCall, field: string): boolean {
  return [...statements.keys()].some(({ text }) =>
    ['.add(', '.push(', '++', ' += '].some((how) => text.includes(field + how)),
  );
}

const MEASURED = /this\.#?\w+(?=\.(size|length)\b)/g;
const COUNTED_UP = /this\.#?\w+(?=\+\+| \+= 1\b)|(?<=\+\+)this\.#?\w+/g;
const COMPARED = /this\.#?\w+(?= ([<>]|[!=]=))/g;
