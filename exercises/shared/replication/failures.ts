// The failures that the lab of exercise 26 puts three replicas through.
import type { FaultPlan, ProcessId } from '#harness';
import type { LabControl } from '../../../harness/teaching/lab/controls.ts';

export type ThreeReplicas = readonly [ProcessId, ProcessId, ProcessId];
export type ReplicaFailure = keyof typeof CRASHES | 'one is slow';
type Downtime = readonly [replica: 0 | 1 | 2, fromMs: number, toMs: number];

// prettier-ignore
const CRASHES = {
  'leader dies': [[0, 5_000, 15_000]],
  'two at once': [[0, 5_000, 12_000], [1, 5_000, 12_000]],
  'one by one': [[1, 1_000, 11_000], [2, 5_000, 13_000], [0, 9_000, 17_000]],
} satisfies Record<string, readonly Downtime[]>;

export const CRASH_NAMES = Object.keys(CRASHES) as readonly ReplicaFailure[];
/** How much longer a round trip between the leader and the slow replica takes. */
export const SLOWER_BY_MS = 200;

export function buildFailureControl([first, second, third]: ThreeReplicas): LabControl {
  const options: Record<ReplicaFailure, string> = {
    'leader dies': `${first} is down for ten seconds`,
    'two at once': `${first} and ${second} are down for seven seconds`,
    'one by one': `${second}, ${third} and ${first} die, and return in that order`,
    'one is slow': `A round trip to ${third} takes ${SLOWER_BY_MS} ms longer`,
  };
  return { kind: 'choice', label: 'What fails', options };
}

export function planReplicaFaults(
  ids: ThreeReplicas,
  failure: ReplicaFailure,
  seed: number,
): FaultPlan {
  if (failure === 'one is slow')
    return [
      { kind: 'slow', from: ids[0], to: ids[2], atMs: 0, byMs: SLOWER_BY_MS / 2 },
      { kind: 'slow', from: ids[2], to: ids[0], atMs: 0, byMs: SLOWER_BY_MS / 2 },
    ];
  // In each run, they fail at another moment between two writes, two fetches and two of the controller's checks.
  const shiftMs = (37 * seed) % 300;
  return CRASHES[failure].map(([replica, fromMs, toMs]) => ({
    kind: 'crash',
    process: ids[replica],
    atMs: fromMs + shiftMs,
    downMs: toMs - fromMs,
  }));
}
