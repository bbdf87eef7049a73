// Which writes and reads the test file's invariants get to see, and how they become the rules of a `Protocol`.
// A rule gets a fact and the state with that fact, and returns a sentence if it objects. Facts after a sentence get marked.
// A fact is one event, such as a reply that the store `by` sends to the client `peer`. Its `at` is the true time, which no
// store knows. A read's `at` is the time that the client asks about. A request's `replied` is the fact of its reply.
import { type Fact, same, show } from '#harness';
import { when } from '../../shared/wording.ts';
import type { Message } from '../commit-wait.ts';
import {
  isBefore,
  lastUpTo,
  type Read,
  type Request,
  type State,
  type StoreRule,
  type Write,
  writeCommittedIn,
} from './state.ts';
import { committedTooEarly, outOfOrder, tied, wrongAnswer } from './wording.ts';

/** The test file's invariants. Each returns whether all is well. */
export interface Invariants {
  timestampHasPassed(write: Write, committedAt: number): boolean;
  followsRealTime(first: Write, second: Write): boolean;
  haveOwnTimestamps(one: Write, other: Write): boolean;
  seesLastWrite(read: Read, writes: readonly Write[]): boolean;
  hidesWaitingWrites(read: Read, writes: readonly Write[], answeredAt: number): boolean;
}

/** The `invariants` of a `Protocol`, under the ids that `--json` reports. */
export function rulesOf(invariants: Invariants) {
  return {
    waits: waitRuleOf(invariants),
    hides: hidingRuleOf(invariants),
    order: orderRuleOf(invariants),
    history: historyRuleOf(invariants),
  };
}

/** A rule of the lesson: a reply goes to the client that asked, and only once. */
export const replies: StoreRule = (fact, _history, { writes, reads }) => {
  if (fact.type !== 'committed' && fact.type !== 'answer') return undefined;
  const { by: store, peer: client } = fact;
  const requests: readonly Request[] = fact.type === 'committed' ? writes : reads;
  if (requests.findLast(({ replied }) => replied === fact)) return undefined;
  // `ownAt` is the message's own field `at`: the time that was asked about.
  const what =
    fact.type === 'committed'
      ? `that ${show(fact.value)} was committed`
      : `what the value was at ${fact.ownAt}`;
  return [
    `${store} told ${client} ${what}, but ${client} had sent no such request, or already had its reply.`,
  ];
};

function waitRuleOf({ timestampHasPassed }: Invariants): StoreRule {
  return function commitWait(fact, _history, state, trace) {
    const write = writeCommittedIn(fact, state);
    if (!write || timestampHasPassed(write, fact.at)) return undefined;
    const arrival = trace?.all('deliver').find(({ cause }) => cause === write.asked.index);
    return [
      committedTooEarly(write, fact),
      ...(arrival ? [{ by: fact.by, index: arrival.index }] : []),
    ];
  };
}

function orderRuleOf({ followsRealTime }: Invariants): StoreRule {
  return function realTimeOrder(fact, _history, state) {
    const second = writeCommittedIn(fact, state);
    if (second === undefined) return undefined;
    const first = state.writes.find(
      (each) => isBefore(each.replied, second.asked) && !followsRealTime(each, second),
    );
    return first && outOfOrder(first, second);
  };
}

function hidingRuleOf({ hidesWaitingWrites }: Invariants): StoreRule {
  return function hiddenUntilPast(fact, _history, state) {
    for (const { read, writes } of readsToJudge(fact, state)) {
      const { store, client, value, at, replied } = read;
      if (!replied || hidesWaitingWrites(read, writes, replied.at)) continue;
      const timestamp = lastUpTo(at, writes)?.timestamp ?? at;
      return [
        `${store} showed ${show(value)} to ${client}${when(replied)}, but its timestamp, ${timestamp}, may not have passed yet.`,
        // The checks may only learn the timestamp from the write's reply, and by then it has passed.
        { ...replied, isBlamed: true },
      ];
    }
    return undefined;
  };
}

function historyRuleOf({ haveOwnTimestamps, seesLastWrite }: Invariants): StoreRule {
  return function snapshotReads(fact, _history, state, trace) {
    const written = writeCommittedIn(fact, state);
    const tiedWrite =
      written &&
      state.writes.find(
        (each) =>
          each.store === fact.by &&
          each !== written &&
          each.replied &&
          !haveOwnTimestamps(each, written),
      );
    if (written && tiedWrite?.replied) return [tied(tiedWrite, written), tiedWrite.replied];
    for (const { read, writes } of readsToJudge(fact, state)) {
      if (read.replied && !seesLastWrite(read, writes))
        return wrongAnswer(read, read.replied, writes, trace);
    }
    return undefined;
  };
}

/**
 * The answered reads that a fact may prove wrong, each with the writes of its store: the read that it answers, or earlier
 * reads that saw, or should have seen, the write that it commits.
 */
function readsToJudge(fact: Fact<Message>, state: State) {
  const store = fact.by;
  if (fact.type !== 'committed' && fact.type !== 'answer') return [];
  const reads =
    fact.type === 'answer'
      ? state.reads.filter(({ replied }) => replied === fact)
      : state.reads.filter(
          ({ replied, at, value }) =>
            replied?.by === store && (at >= fact.timestamp || same(value, fact.value)),
        );
  if (reads.length === 0) return [];
  const writes = state.writes.filter((write) => write.store === store);
  return reads
    // A read that may have seen an uncommitted write is judged later, when that write's reply shows its timestamp.
    .filter(({ value }) => !writes.some((write) => !write.replied && same(write.value, value)))
    .map((read) => ({ read, writes }));
}
