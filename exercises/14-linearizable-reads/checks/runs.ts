// What all random walks of this exercise share. A walk is a list of moves, and each move plays a few rows. It chooses
// them as it goes, because they depend on what has happened, such as who won an election.
import { type Draw, row } from '#harness';
import { clusterOf } from './cluster.ts';
import type { ReadProtocol } from './state.ts';

export type Moves<Name extends string> = Record<Name, (draw: Draw) => void>;

/** Times without any request. They outlast the timeouts that people choose: a second, ten seconds, a minute. */
export const SILENCES_MS = [700, 3_500, 12_000, 100_000];

/** A new run. `play` returns whether its row could happen. */
export function startRun(protocol: ReadProtocol, ...cluster: Parameters<typeof clusterOf>) {
  const run = protocol.start(clusterOf(...cluster));
  return { run, play: (...parts: Parameters<typeof row>) => protocol.playRow(run, row(...parts)) };
}

export function repeat(times: number, act: () => void): void {
  for (let n = 0; n < times; n++) act();
}
