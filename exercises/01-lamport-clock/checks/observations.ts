// Which timestamps the test file's invariants get to see, and how they become the rules of a `Protocol`.
import { same } from '#harness';
import { reportedAs } from '../../shared/reported-as.ts';
import type { Timestamp } from '../lamport-clock.ts';
import { causesOf, type ClockRule, eventIn } from './state.ts';
import { misplaced, notLater } from './wording.ts';

/** Whether the timestamps of an event's direct cause and of that event are right. */
export type CauseInvariant = (cause: Timestamp, effect: Timestamp) => boolean;

/** Whether two events of a run are in order. `a` took place first, and `isCause` says that it's a direct cause of `b`. */
export type PairInvariant = (a: Timestamp, b: Timestamp, isCause: boolean) => boolean;

/** Judges each event together with the one before it in its city, and with the writing of its letter. */
export function clockRuleOf(invariant: CauseInvariant) {
  return reportedAs<ClockRule>('clock', (fact, { state: past }) => {
    const event = eventIn(fact);
    if (event === undefined) return undefined;
    const cause = causesOf(event, past).find(({ stamp }) => !invariant(stamp, event.stamp));
    return cause && notLater(event, cause, past);
  });
}

/**
 * Judges each event together with every earlier one. No `compare` can make up for a clock that gives a cause too high a
 * time, or two events of its city the same timestamp, so those faults are left to the rule 'clock'.
 */
export function orderRuleOf(invariant: PairInvariant) {
  return reportedAs<ClockRule>('order', (fact, { state: past }) => {
    const event = eventIn(fact);
    if (event === undefined) return undefined;
    const causes = causesOf(event, past).filter(({ stamp }) => stamp.time < event.stamp.time);
    const other = past
      .filter(({ by, stamp }) => by !== event.by || !same(stamp, event.stamp))
      .find((each) => !invariant(each.stamp, event.stamp, causes.includes(each)));
    return other && [misplaced(other.stamp, event.stamp, causes.includes(other)), other];
  });
}
