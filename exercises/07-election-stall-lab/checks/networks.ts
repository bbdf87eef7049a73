// The broken networks in which the tests run a cluster for a minute.
import type { FaultPlan, ProcessId } from '#harness';
import { scenarios } from './partitions.ts';

/** The time at which the network breaks. */
export const cutAtMs = 1000;
const three = ['s1', 's2', 's3'] as const;
const five = ['s1', 's2', 's3', 's4', 's5'] as const;

export interface Topology {
  readonly name: string;
  readonly servers: readonly ProcessId[];
  /** The leader when the network breaks. */
  readonly leader: ProcessId;
  /** A server with an old log. */
  readonly stale?: ProcessId;
  readonly faults: FaultPlan;
}

const cut = (a: ProcessId, b: ProcessId): FaultPlan => [
  { kind: 'partition', groups: [[a], [b]], atMs: cutAtMs },
];

export const topologies: readonly Topology[] = [
  {
    name: 'chain 1-2-3',
    servers: three,
    leader: 's3',
    faults: scenarios.chain(three, cutAtMs),
  },
  {
    name: '{1,2,3} 4-2 5-3',
    servers: five,
    leader: 's3',
    faults: [
      ...cut('s1', 's4'),
      ...cut('s1', 's5'),
      ...cut('s2', 's5'),
      ...cut('s3', 's4'),
      ...cut('s4', 's5'),
    ],
  },
  {
    name: '{1,2,3} 4-2, 5 dead',
    servers: five,
    leader: 's4',
    faults: [
      ...cut('s1', 's4'),
      ...cut('s3', 's4'),
      { kind: 'crash', process: 's5', atMs: cutAtMs },
    ],
  },
  {
    name: 'quorum loss',
    servers: five,
    leader: 's3',
    faults: scenarios.hub(five, cutAtMs),
  },
  {
    name: 'constrained',
    servers: five,
    leader: 's3',
    stale: 's1',
    faults: [
      ...scenarios.alone('s3', five, cutAtMs),
      ...scenarios.hub(['s1', 's2', 's4', 's5'], cutAtMs),
    ],
  },
  {
    name: 'deaf leader',
    servers: three,
    leader: 's3',
    faults: scenarios.deaf('s3', three, cutAtMs),
  },
  {
    name: 'flapping 1-3',
    servers: three,
    leader: 's3',
    faults: scenarios.flapping('s1', 's3', { atMs: cutAtMs, downMs: 400, upMs: 600, times: 60 }),
  },
];
