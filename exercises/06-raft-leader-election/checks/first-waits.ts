// Checks the first election timeout of new servers. Servers that start together must not all campaign at once.
import { fails, unexpected } from '#harness';
import { ELECTION_CLUSTERS, electionWorld } from '../../shared/election/cluster.ts';
import { isElectionTimer } from '../../shared/election/protocol.ts';
import { electionTimeoutMs } from '../raft-leader-election.ts';
import { attempt } from './cluster.ts';

const CLUSTERS = 20;
/** The shortest and the longest wait have to come this close to the ends of the lesson's range. */
const MARGIN_MS = 50;

/** The first wait of each server, in clusters with different seeds. */
function firstWaits(): readonly number[] {
  return Array.from({ length: CLUSTERS }, (_, seed) => {
    const world = electionWorld(attempt, ELECTION_CLUSTERS.three, { seed }).boot();
    const timers = world.trace.all('timer-set').filter(isElectionTimer);
    return world.ids.map(
      (id) =>
        timers.find(({ process }) => process === id)?.ms ??
        fails(world, id, `${id} didn't start its timer 'election' when it started.`),
    );
  }).flat();
}

const { min, max } = electionTimeoutMs;

/** Whether the first waits stay in the lesson's range, and come close to both its ends. */
export function areFirstWaitsRight(waits = firstWaits()): boolean {
  const [least, most] = [Math.min(...waits), Math.max(...waits)];
  return least >= min && least < min + MARGIN_MS && most <= max && most > max - MARGIN_MS;
}

export function checkFirstWaits(): void {
  const waits = firstWaits();
  if (areFirstWaitsRight(waits)) return;
  const [least, most] = [Math.min(...waits), Math.max(...waits)];
  const [from, to] = [Math.round(least), Math.round(most)];
  const range = from === to ? `${to} ms` : `${from} to ${to} ms`;
  const should = `Each wait should be random, from the whole range of ${min} to ${max} ms.`;
  const why = most - least < max - min - 2 * MARGIN_MS ? ', so several will campaign at once' : '';
  unexpected(`New servers waited for ${range}${why}. ${should}`);
}
