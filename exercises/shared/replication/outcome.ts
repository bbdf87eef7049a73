// What the lab of exercise 26 measures and says about a run.
import type { LabOutcome, Process } from '#harness';
import { quantile } from '../quantile.ts';
import { planReplicaFaults, type ReplicaFailure } from './failures.ts';
import { drawReplication, formatAsSeconds } from './picture.ts';
import {
  RECORD_COUNT,
  type ReplicaSet,
  type ReplicationRun,
  sentAt,
  simulateReplication,
} from './run.ts';

export type ReplicationFacts = {
  readonly confirmed: number;
  readonly lost: number;
  readonly silentMs: number;
  /** The median of the times from sending a record to getting its confirmation. */
  readonly medianMs: number;
  /** The 99th percentile of those times. */
  readonly slowestMs: number;
  readonly lastLeader: string;
  /** How many records were confirmed before they had a second copy, if the replicas' set counts copies. */
  readonly singleCopies?: number;
};

export function runReplicationLab<Message, Replica extends Process<Message>>(
  set: ReplicaSet<Message, Replica>,
  failure: ReplicaFailure,
  seed: number,
): LabOutcome<ReplicationFacts> {
  const run = simulateReplication(set, planReplicaFaults(set.ids, failure, seed), seed);
  const facts = measureFacts(run);
  const { confirmed, lost, medianMs, lastLeader, singleCopies } = facts;
  const silence = `${formatAsSeconds(facts.silentMs)} s`;
  return {
    facts,
    figures: [
      { label: 'Confirmed records lost', value: `${lost}`, isBad: lost > 0 },
      ...(singleCopies === undefined
        ? []
        : [
            { label: 'Confirmed with one copy', value: `${singleCopies}`, isBad: singleCopies > 0 },
          ]),
      { label: 'Time without confirmations', value: silence },
      { label: 'The median write takes', value: `${Math.round(medianMs)} ms` },
    ],
    summary: `${confirmed} of ${RECORD_COUNT} records were confirmed, and the last leader, ${lastLeader}, ${lost > 0 ? `lacks ${lost}` : 'has all'} of those. Confirmations ${facts.silentMs > 0 ? `stopped for ${silence} in all` : 'never stopped'}.`,
    picture: drawReplication(run),
  };
}

function measureFacts({
  confirmedAt,
  lost,
  copies,
  silences,
  lastLeader,
}: ReplicationRun): ReplicationFacts {
  const waits = [...confirmedAt].map(([record, at]) => at - sentAt(record));
  return {
    confirmed: confirmedAt.size,
    lost: lost.size,
    silentMs: silences.reduce((sum, { from, to }) => sum + to - from, 0),
    medianMs: quantile(waits, 0.5),
    slowestMs: quantile(waits, 0.99),
    lastLeader,
    ...(copies && { singleCopies: [...copies.values()].filter((count) => count < 2).length }),
  };
}
