// Checks that the history of a register is linearizable, and words the violation if it isn't.
import {
  beginningIn,
  type ClientEvent,
  type ClientOperation,
  endingIn,
  GRACE_MS,
  type Happened,
  linearizable,
  list,
  type Operation,
  operationsOf,
  type ProcessId,
  register,
  show,
  type Trace,
  unfold,
  violates,
} from '#harness';
import type { Linearizability } from '../../harness/engine/linearizability/linearizability.ts';
import { operations } from './client-operations.ts';
import { isAbove, nameOf, type Versioned, withVersion } from './versions.ts';

/** Judges the history of a register. Returns the answer of `linearizable`, or else true or a sentence. */
export type HistoryInvariant = (
  history: readonly Operation[],
) => Linearizability | boolean | string;

const isLinearizable: HistoryInvariant = (history) => linearizable(history, register);

const isYes = (answer: ReturnType<HistoryInvariant>) =>
  typeof answer === 'object' ? answer.verdict === 'yes' : answer === true;

/** Turns operations into a history for the checker. Without a response, they're pending. Times are trace indexes. */
export function historyOf(all: readonly ClientOperation[]): readonly Operation[] {
  return all.map(({ by: client, op, value: argument, index: invokedAt = 0, end }): Operation => {
    const asked = { client, op, argument, invokedAt };
    return end?.how === 'responded'
      ? { ...asked, result: end.value, respondedAt: end.index }
      : asked;
  });
}

/**
 * The history of a register after one more event. Each response is judged, in a run or an exploration.
 * For `replicas`, see `checkHistory`.
 *
 * @throws Broken
 */
export function historyAfter(
  history: readonly ClientEvent[],
  event: Happened,
  trace?: Trace,
  replicas?: readonly ProcessId[],
  invariant = isLinearizable,
): readonly ClientEvent[] {
  if (event.kind !== 'note') return history;
  const { process: client } = event;
  const begun = beginningIn(event);
  if (begun !== undefined) {
    return unfold(history, { kind: 'invoked', client, op: begun.op, argument: begun.value });
  }
  const end = endingIn(event);
  if (end?.how !== 'responded') return history;
  const after = unfold(history, { kind: 'responded', client, result: end.value });
  const all = operationsOf(after);
  if (!isYes(invariant(all))) {
    const timed = trace === undefined ? all : historyOf(operations(trace));
    checkHistory(timed, trace, replicas, invariant);
  }
  return after;
}

/**
 * Checks that every operation on a register seems to happen at one instant between its beginning and its end. If
 * not, the sentence names a read that contradicts an earlier operation. If you pass `replicas` and an earlier read
 * returned too early, it names that one instead.
 *
 * ```ts
 * const { trace } = simulate({ processes: { r1: StubPeer } }).run();
 * checkHistory(historyOf(operations(trace)), trace);
 * ```
 *
 * @throws Broken
 */
export function checkHistory(
  history: readonly Operation[],
  trace?: Trace,
  replicas?: readonly ProcessId[],
  invariant = isLinearizable,
): void {
  const answer = invariant(history);
  if (answer === true) return;
  if (typeof answer !== 'object')
    violates('linearizable', answer || `${invariant.name} returned false.`, trace);
  if (answer.verdict !== 'yes') notLinearizable(answer, trace, replicas);
}

/** Says why the checker found no order for a history. @throws Broken */
export function notLinearizable(
  answer: Exclude<Linearizability, { verdict: 'yes' }>,
  trace?: Trace,
  replicas?: readonly ProcessId[],
): never {
  if (answer.verdict === 'not decided') throw new Error('a history took too long to judge');
  const { blocked, witness } = answer;
  const before = witness.filter(({ respondedAt = Infinity }) => respondedAt < blocked.invokedAt);
  const other = before.findLast((each) => valueOf(each) !== blocked.result);
  const why =
    other === undefined
      ? 'and no order of the operations explains that'
      : `although ${other.client} had already ${other.op === 'read' ? 'read' : 'written'} ${show(valueOf(other))}`;
  // We leave out old writes, because they only show where a value came from.
  const shown = witness.filter((each) => each === other || each.op === 'read');
  const times =
    trace === undefined ? [] : [`${list(shown.map((each) => intervalInWords(each, trace)))}.`];
  const pending = witness.flatMap(({ client, argument, respondedAt }) => {
    return respondedAt === undefined
      ? [`${client}'s write of ${show(argument)} is still pending.`]
      : [];
  });
  const marks = shown.flatMap(({ invokedAt, respondedAt = invokedAt }) => [invokedAt, respondedAt]);
  const early = trace && replicas && earlyReadAmong(shown, trace, replicas);
  if (early?.overtaken !== undefined) marks.push(early.overtaken);
  const sentences = early?.sentences ?? [
    `${blocked.client} read ${show(blocked.result)}, ${why}.`,
    ...times,
    ...new Set(pending),
  ];
  violates(
    'linearizable',
    sentences.join(' '),
    trace,
    ...marks.toSorted((a, b) => a - b).map((index) => trace?.at(index)),
  );
}

interface EarlyRead {
  readonly sentences: readonly string[];
  /** The trace index of a `store` that the read sent, and that a later read has overtaken. */
  readonly overtaken: number | undefined;
}

/** Finds the first read that returned a value before a majority had it, and the reads after it. */
function earlyReadAmong(
  operations: readonly Operation[],
  trace: Trace,
  replicas: readonly ProcessId[],
): EarlyRead | undefined {
  const reads = operations
    .filter(({ op }) => op === 'read')
    .toSorted((a, b) => a.invokedAt - b.invokedAt);
  for (const read of reads) {
    const { client, respondedAt = Infinity } = read;
    const { what, had } = holdersOf(read, trace, replicas);
    const later = reads.filter(({ invokedAt }) => invokedAt > respondedAt);
    if (2 * had.length > replicas.length || later.length === 0) continue;
    const sentences = [
      `${client}'s read returned ${what} when only ${list(had)} had it.`,
      ...writeBackInWords(read, trace),
      `After that, ${list(later.map((each) => `${each.client} read ${show(each.result)}`))}.`,
    ];
    const overtaken = trace.all('send').find(({ from, to, index, message }) => {
      const isIts = from === client && index > read.invokedAt && index < respondedAt;
      return isIts && !had.includes(to) && (message as { readonly type?: string }).type === 'store';
    });
    return { sentences, overtaken: overtaken?.index };
  }
  return undefined;
}

/** How far a read had got with passing its value on. If it didn't try, there's no sentence, because that's the lessons' puzzle. */
function writeBackInWords(
  { client, invokedAt, respondedAt }: Operation,
  trace: Trace,
): readonly string[] {
  const during = (kind: 'send' | 'deliver', type: string) =>
    trace.all(kind).filter(({ process, index, message }) => {
      const isIts = process === client && index > invokedAt && index < (respondedAt ?? 0);
      return isIts && (message as { readonly type?: string }).type === type;
    });
  const { cause = 0 } = trace.at(respondedAt ?? 0);
  // A short timer may only be the one of an inbox.
  const timer =
    trace.at(cause).kind === 'timeout' ? trace.at(trace.at(cause).cause ?? 0) : undefined;
  if (timer?.kind === 'timer-set' && timer.ms > GRACE_MS)
    return [`${client} responded when a timer ran out.`];
  if (during('send', 'store').length === 0) return [];
  const { length } = during('deliver', 'stored');
  return [
    `${client} had sent 'store', and waited for ${length === 1 ? '1 reply' : `${length} replies`}.`,
  ];
}

/** The value that a read returned, and the replicas that had it at that moment. */
function holdersOf(
  { client, result, invokedAt, respondedAt = invokedAt }: Operation,
  trace: Trace,
  replicas: readonly ProcessId[],
): { readonly what: string; readonly had: readonly ProcessId[] } {
  const copies = trace.events.slice(0, respondedAt).flatMap((event) => {
    if (event.kind !== 'send' && event.kind !== 'deliver') return [];
    const { type, value, version } = event.message as Partial<Versioned> & { type?: string };
    if (value !== result || version === undefined) return [];
    // A replica has what it sends, and what it's told to store.
    return [{ ...event, value, version, isKept: event.kind === 'send' || type === 'store' }];
  });
  // The same value may have been written twice.
  const heard = copies.filter(({ process, index }) => process === client && index > invokedAt);
  const [newest] = (heard.length > 0 ? heard : copies).toSorted((a, b) =>
    isAbove(a.version, b.version) ? -1 : 1,
  );
  // Before the first write, all replicas have the same value.
  if (newest === undefined || newest.version.counter === 0) {
    return { what: show(result), had: replicas };
  }
  const same = copies.filter(({ version }) => nameOf(version) === nameOf(newest.version));
  return {
    what: same.length < copies.length ? withVersion(newest) : show(result),
    had: replicas.filter((id) => same.some((each) => each.isKept && each.process === id)),
  };
}

function valueOf({ op, argument, result }: Operation): unknown {
  return op === 'read' ? result : argument;
}

/** `alice read 'new' from 30 to 60 ms`. */
function intervalInWords(operation: Operation, trace: Trace): string {
  const { client, op, argument, result, invokedAt, respondedAt = invokedAt } = operation;
  const what = op === 'read' ? `read ${show(result)}` : `wrote ${show(argument)}`;
  const [from, to] = [invokedAt, respondedAt].map((index) => Math.round(trace.at(index).at));
  return `${client} ${what} from ${from} to ${to} ms`;
}
