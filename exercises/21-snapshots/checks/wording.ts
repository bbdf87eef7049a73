// How failure messages and diagrams describe a server's key-value state, and how it differs from a replay of the log.
import { same, show } from '#harness';
import type { Store } from '../snapshots.ts';
import type { Noted } from './cluster.ts';
import type { Commit, State } from './state.ts';

/** `a=2 b=3` */
export function showValues(values: Store['values']): string {
  const pairs = Object.entries(values ?? {}).map(([key, value]) => `${key}=${value}`);
  return pairs.toSorted().join(' ') || 'no keys';
}

/** The sentence for a state that no replay gives. */
export function explainWrongState(by: string, noted: Noted, state: State): [string] {
  const right = state.committed[noted.applied];
  const is = `${describeMoment(noted)}, ${by} is at entry ${noted.applied}`;
  return [
    right
      ? `${is} with ${describeDifference(noted, right)}.`
      : `${is}, but ${describeCommitted(state)}.`,
  ];
}

/** How a store differs from the replay up to a committed entry. Undefined if it doesn't. */
export function describeDifference({ values, replies }: Store, right: Commit): string | undefined {
  const replay = `a replay of the log up to entry ${right.index}`;
  if (!same(values, right.values))
    return `${showValues(values)}, but ${replay} gives ${showValues(right.values)}`;
  if (same(replies, right.replies)) return undefined;
  const client = Object.keys(right.replies).find((id) => !same(replies?.[id], right.replies[id]));
  if (client === undefined) return `the saved replies ${show(replies)}, which ${replay} lacks`;
  return `no saved reply for ${client}'s request ${right.replies[client]!.seq}, although ${replay} has one. A retry would run twice`;
}

export function describeMoment({ does }: Noted): string {
  if (does === 'recovers') return 'After its restart';
  if (does === 'installs') return "After the leader's snapshot";
  return does === 'compacts' ? 'After compacting' : 'After applying entries';
}

export function describeCommitted({ committed }: State): string {
  const last = committed.length - 1;
  return last === 0 ? 'no entry is committed' : `the log is only committed up to entry ${last}`;
}

/** `entry 4`, `entries 4 to 6` */
export function showRange(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first} to ${last}`;
}
