// The tables of a lab like that of exercise 26, which chooses their rows.
import type { LabTable } from '#harness';
import { quantile } from '../quantile.ts';
import { CRASH_NAMES, type ReplicaFailure, SLOWER_BY_MS } from './failures.ts';
import type { ReplicationFacts } from './outcome.ts';
import { formatAsSeconds } from './picture.ts';
import { WRITES } from './run.ts';

/** The `remark` stands below the last table. */
export function buildReplicationTables<Settings extends { readonly failure: ReplicaFailure }>(
  rows: Readonly<Record<string, Partial<Settings>>>,
  remark: string,
): readonly LabTable<Settings, ReplicationFacts>[] {
  const columnFor = (failure: ReplicaFailure) => ({ failure }) as Partial<Settings>;
  const crashes = Object.fromEntries(CRASH_NAMES.map((name) => [name, columnFor(name)]));
  return [
    {
      title: 'Confirmed records that are gone in the end (worst run)',
      rows,
      columns: crashes,
      cell: (runs) => `${Math.max(...runs.map(({ lost }) => lost))}`,
    },
    {
      title: `Seconds without a confirmation, in ${WRITES.toMs / 1_000} seconds of writing (median run)`,
      rows,
      columns: crashes,
      cell: (runs) => formatAsSeconds(medianOf(runs, 'silentMs')),
    },
    {
      title: `One replica takes ${SLOWER_BY_MS} ms longer: time until a record is confirmed, in ms`,
      rows,
      columns: { median: columnFor('one is slow'), '99th percentile': columnFor('one is slow') },
      cell: (runs, column) => `${medianOf(runs, column === 'median' ? 'medianMs' : 'slowestMs')}`,
      remark,
    },
  ];
}

function medianOf(
  runs: readonly ReplicationFacts[],
  fact: 'silentMs' | 'medianMs' | 'slowestMs',
): number {
  const values = runs.map((facts) => facts[fact]);
  return Math.round(quantile(values, 0.5));
}
