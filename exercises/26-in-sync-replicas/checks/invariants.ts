// What must hold. Each condition returns true, or a sentence that says what's wrong. It only reads the given fields,
// because people choose the others themselves.
import { isJudged, same } from '#harness';
import type { Entry } from '../in-sync-replicas.ts';
import { brokers, type Cluster, confirmationsIn, type Name } from './cluster.ts';

export type Condition = (cluster: Cluster) => true | string;

/**
 * An optional rule: a leader's mark never falls, and the followers' marks reach it. Brokers can be safe without that, so
 * the guarantees about elections don't judge it.
 */
export const STEADY_MARKS = 'steadyMarks';

export const leaderOf = (cluster: Cluster) => cluster[cluster.controller.partition.leader as Name];

/** What producers rely on: the leader has each confirmed record. */
export const nothingLost: Condition = (cluster) => {
  const { id, log } = leaderOf(cluster);
  const lost = confirmationsIn(cluster).find(({ offset, value }) => log[offset]?.value !== value);
  return !lost || `${lost.value} was confirmed, but the leader ${id} doesn't have it.`;
};

/** A committed record that a `member` of the ISR lacks. It may have a `rival` at that offset. */
export interface MissingRecord {
  readonly value: string;
  readonly offset: number;
  readonly member: string;
  readonly rival: string | undefined;
  /** The broker whose mark has passed the record, if the record isn't confirmed. */
  readonly passedBy: Name | undefined;
}

export function findMissingRecord(cluster: Cluster): MissingRecord | undefined {
  const members = cluster.controller.partition.isr.map((id) => ({
    id,
    log: cluster[id as Name].log,
  }));
  const findAt = (value: string, offset: number, passedBy?: Name) => {
    for (const { id, log } of members) {
      const rival = log[offset]?.value;
      if (rival !== value) return { value, offset, member: id, rival, passedBy };
    }
    return undefined;
  };
  for (const { value, offset } of confirmationsIn(cluster)) {
    const missing = findAt(value, offset);
    if (missing) return missing;
  }
  for (const id of brokers) {
    const { log, highWatermark } = cluster[id];
    if (highWatermark > log.length) continue;
    for (let offset = 0; offset < highWatermark; offset++) {
      const missing = findAt(log[offset]!.value, offset, id);
      if (missing) return missing;
    }
  }
  return undefined;
}

/** Why nothing is lost: whoever may be elected has all that is confirmed, or below anybody's high-water mark. */
export const isrHasCommitted: Condition = (cluster) => {
  const missing = findMissingRecord(cluster);
  if (missing) {
    const { value, offset, member, rival, passedBy } = missing;
    const committed = passedBy
      ? `${passedBy}'s mark has passed ${value}`
      : `${value} was confirmed at offset ${offset}`;
    return `${committed}, but ${member} is in the ISR ${rival ? `with ${rival} in its place` : 'without it'}.`;
  }
  for (const id of brokers) {
    const { log, highWatermark } = cluster[id];
    if (!(highWatermark <= log.length))
      return `${id}'s mark is ${highWatermark}, but its log ends at ${log.length}.`;
  }
  return true;
};

function describeDifference(id: Name, own: readonly Entry[], leaders: readonly Entry[]): string {
  const differing = leaders.findIndex((entry, i) => !same(entry, own[i]));
  const offset = differing < 0 ? leaders.length : differing;
  const [has, due] = [own[offset], leaders[offset]].map((entry) =>
    entry ? `${entry.value} from epoch ${entry.epoch}` : 'nothing',
  );
  return `At offset ${offset}, ${id} still has ${has}, but the leader has ${due}.`;
}

/** Everybody is in the ISR with the leader's whole log, and that log is committed. */
export const allInSync: Condition = (cluster) => {
  const { log, id: leader } = leaderOf(cluster);
  for (const id of brokers) {
    if (!same(cluster[id].log, log)) return describeDifference(id, cluster[id].log, log);
    if (!cluster.controller.partition.isr.includes(id))
      return `${id} has the whole log, but isn't back in the ISR.`;
  }
  const judged = brokers.filter((id) => id === leader || isJudged(STEADY_MARKS));
  const behind = judged.find((id) => cluster[id].highWatermark < log.length);
  return (
    !behind ||
    `Everybody has the whole log, but ${behind}'s mark stays at ${cluster[behind].highWatermark} instead of ${log.length}.`
  );
};

/** The leader has confirmed each record that it has appended in its epoch. */
export const allConfirmed: Condition = (cluster) => {
  const { log, partition } = leaderOf(cluster);
  const offsets = new Set(confirmationsIn(cluster).map(({ offset }) => offset));
  const open = log.findIndex(({ epoch }, i) => epoch === partition.epoch && !offsets.has(i));
  return open < 0 || `${log[open]!.value} at offset ${open} should be confirmed by now, but isn't.`;
};

export function confirmed(record: string): Condition {
  return ({ producer }) =>
    producer.confirmed.some(({ value }) => value === record) ||
    `${record} should be confirmed by now, but isn't.`;
}

export function isrIs(members: string, reason: string): Condition {
  return ({ controller }) => {
    const isr = controller.partition.isr.toSorted().join();
    return isr === members || `The ISR is ${isr}. It should be ${members}, because ${reason}.`;
  };
}
