// What the lab's controls mean: how far apart the servers are, and which of them are down when.
import type { ProcessId } from '#harness';

export interface Settings {
  readonly failure: keyof typeof FAILURES;
  readonly downMs: number;
  readonly fiveServers: boolean;
  readonly s2Ms: number;
  readonly s3Ms: number;
}

export interface Crash {
  readonly id: ProcessId;
  readonly from: number;
  readonly to: number;
}

/** How long a message takes between s1 and each server, in ms. */
export type Distances = ReadonlyMap<ProcessId, number>;

export const FIRST_LEADER = 's1';
/** How much longer a message to or from the slow server takes. */
const SLOWER_BY_MS = 100;

export const FAILURES = {
  nothing: 'All servers stay up',
  'one is slow': `s3 is ${SLOWER_BY_MS} ms further away`,
  's2 dies': 'A follower crashes',
  'leader dies': 's1 crashes',
  'two at once': 's2 and s3 crash',
  'one by one': 's2 crashes, then s3, then s1',
};

/** When each server crashes, in ms. The first write is over by then. */
const CRASH_TIMES: Record<Settings['failure'], Readonly<Record<ProcessId, number>>> = {
  nothing: {},
  'one is slow': {},
  's2 dies': { s2: 220 },
  'leader dies': { s1: 220 },
  'two at once': { s2: 220, s3: 220 },
  'one by one': { s2: 220, s3: 440, s1: 680 },
};

export function planCrashes({ failure, downMs }: Settings, seed: number): readonly Crash[] {
  // In each run, the servers come back at another moment between two heartbeats.
  const shiftMs = 9 * ((seed - 1) % 5);
  return Object.entries(CRASH_TIMES[failure]).map(([id, ms]) => ({
    id,
    from: ms + shiftMs,
    to: ms + shiftMs + downMs,
  }));
}

export function placeServers({ failure, fiveServers, s2Ms, s3Ms }: Settings): Distances {
  const detourMs = failure === 'one is slow' ? SLOWER_BY_MS : 0;
  const all = { [FIRST_LEADER]: 0, s2: s2Ms, s3: s3Ms + detourMs, s4: 60, s5: 80 };
  return new Map(Object.entries(all).slice(0, fiveServers ? 5 : 3));
}

/** How long a message takes between two servers. The one that's further from s1 decides. */
export function travelMs(distances: Distances, from: ProcessId, to: ProcessId): number {
  return Math.max(distances.get(from)!, distances.get(to)!);
}
