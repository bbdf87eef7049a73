// The sentences for violated invariants. Each names the likeliest cause, and is followed by the facts that show it.
import { type Fact, same, show, type Trace } from '#harness';
import { when } from '../../shared/wording.ts';
import type { Message } from '../commit-wait.ts';
import { USUAL_UNCERTAINTY_MS } from './cluster.ts';
import {
  type Interval,
  isBefore,
  lastUpTo,
  type Read,
  type StoreRule,
  type Write,
} from './state.ts';

type Violation = ReturnType<StoreRule>;

/** For a write that was committed before its timestamp had passed. */
export function committedTooEarly(
  { store, value, timestamp, trueTimeAtCommit }: Write,
  replied: Fact<Message>,
): string {
  return `${store} committed ${show(value)}${when(replied)}, but its timestamp, ${timestamp}, may not have passed yet.${trueTimeHint(trueTimeAtCommit, replied)}`;
}

/** Says why a write got no higher timestamp than one that was committed before it began. */
export function outOfOrder(first: Write, second: Write): Violation {
  const { store, value, timestamp, trueTimeAtArrival, asked } = second;
  const isSame = first.timestamp === timestamp;
  const committed = first.replied as Fact<Message>;
  // If the first store replied too early, the second one couldn't know better.
  const early = first.timestamp < committed.at ? undefined : committedTooEarly(first, committed);
  const sentence =
    early === undefined
      ? `${store} gave ${show(value)} the timestamp ${timestamp}, although ${show(first.value)} had already been committed with ${isSame ? 'the same one' : first.timestamp}.${trueTimeHint(trueTimeAtArrival, asked)}`
      : `${early} After that, ${store} gave ${show(value)} ${isSame ? 'the same timestamp' : `a lower timestamp, ${timestamp}`}.`;
  return [sentence, committed, second.asked];
}

/** For two writes of one store whose timestamps don't tell them apart. */
export function tied(one: Write, other: Write): string {
  // They only differ if somebody has changed the invariant.
  const timestamps =
    one.timestamp === other.timestamp
      ? `the same timestamp, ${one.timestamp}`
      : `the timestamps ${one.timestamp} and ${other.timestamp}`;
  return `${one.store} gave ${show(one.value)} and ${show(other.value)} ${timestamps}. Nobody can tell which of them is newer.`;
}

/** For a read whose answer isn't the last of its store's writes up to its time. */
export function wrongAnswer(
  read: Read,
  replied: Fact<Message>,
  writes: readonly Write[],
  trace?: Trace,
): Violation {
  const { store, client, at, value } = read;
  // `last` is the write that the read should have returned, and `seen` the one whose value it did return.
  const last = lastUpTo(at, writes);
  const alike = writes.filter((write) => value !== null && same(write.value, value));
  const seen = lastUpTo(at, alike) ?? alike[0];
  const what =
    value === null ? `there was no value at time ${at}` : `${show(value)} was the value at ${at}`;
  const answer = `${store} told ${client}${when(replied)} that ${what}`;
  // Somebody may have changed the invariant, so that it objects to the last write.
  if (same(last?.value ?? null, value))
    return [`${answer}, and the invariant rejects that.`, replied];
  if (seen !== undefined && seen.timestamp > at) {
    return [
      `${answer}, but that has the timestamp ${seen.timestamp}.`,
      { ...replied, isBlamed: true },
    ];
  }
  if (last?.replied === undefined) return [`${answer}, but nobody had written that.`, replied];
  if (seen?.replied !== undefined && isBefore(last.asked, seen.asked)) {
    const gave = `${store} gave ${show(value)} the timestamp ${seen.timestamp}, although ${show(last.value)} came first and got ${last.timestamp}`;
    const then = `Then it told ${client}${when(replied)} that ${what}, but by timestamp, that's ${show(last.value)}`;
    const wasSetBack = trace
      ?.all('clock-step')
      .some(
        ({ process, ms, index }) =>
          process === store && ms < 0 && last.asked.index < index && index < seen.asked.index,
      );
    const why = wasSetBack ? ' Its clock was set back in between.' : '';
    return [`${gave}.${why} ${then}.`, last.replied, seen.replied, replied];
  }
  const its = `the timestamp ${last.timestamp}`;
  const missed =
    seen === undefined
      ? `${show(last.value)} has ${its}`
      : `${show(last.value)} is newer: it has ${its}, and ${show(value)} has ${seen.timestamp}`;
  if (isBefore(last.replied, replied)) {
    return [`${answer}, but ${missed}.${whyMissed(last, at, writes)}`, last.replied, replied];
  }
  const why = isBefore(last.asked, replied)
    ? `${show(last.value)} was still waiting`
    : `${show(last.value)} came afterwards`;
  return [
    `${answer}. That was too early: ${why}, and got the timestamp ${last.timestamp}.`,
    replied,
    last.asked,
  ];
}

/** What's special about a committed write that a read didn't see, or nothing. */
function whyMissed({ timestamp, asked }: Write, at: number, writes: readonly Write[]): string {
  const newer = writes.filter((each) => isBefore(asked, each.asked)).length;
  if (newer >= MANY_WRITES) return ` The store got ${newer} more writes after it.`;
  const isLater = String(timestamp) > String(at);
  return isLater ? ` Compared as text, ${timestamp} would come after ${at}.` : '';
}

/** So many that a store may have dropped an old version to make room. */
const MANY_WRITES = 10;

/** ` TrueTime said 100 to 108.`, or that the attempt's `trueTime()` missed the true time of this fact. */
function trueTimeHint(trueTime: Interval | undefined, fact: Fact<Message>): string {
  if (trueTime === undefined) return '';
  const { earliest, latest, uncertaintyMs } = trueTime;
  const isTrue = earliest <= fact.at && fact.at <= latest;
  const here =
    uncertaintyMs === USUAL_UNCERTAINTY_MS
      ? ''
      : ` In this store, uncertaintyMs is ${uncertaintyMs}.`;
  if (isTrue) return ` TrueTime said ${earliest} to ${latest}.${here}`;
  const wrong = ` TrueTime was wrong${when(fact)}: it said ${earliest} to ${latest}.`;
  const claimedMs = (latest - earliest) / 2;
  if (claimedMs >= uncertaintyMs) return wrong;
  return `${wrong} Your trueTime() returned ±${claimedMs} ms, but uncertaintyMs is ${uncertaintyMs}.`;
}
