// Checks the first election timeout of new servers. Servers that start together must not all campaign at once.
import { fails, violated } from '#harness';
import { ELECTION_CLUSTERS, electionWorld } from '../../shared/election/cluster.ts';
import { isElectionTimer } from '../../shared/election/protocol.ts';
import { electionTimeoutMs } from '../raft-leader-election.ts';
import { attempt } from './cluster.ts';

/** Starts 20 clusters. Their waits have to stay in the brief's range, and come within 50 ms of both its ends. */
export function checkFirstWaits(): void {
  const waits = Array.from({ length: 20 }, (_, seed) => {
    const world = electionWorld(attempt, ELECTION_CLUSTERS.three, { seed }).boot();
    const timers = world.trace.all('timer-set').filter(isElectionTimer);
    return world.ids.map(
      (id) =>
        timers.find(({ process }) => process === id)?.ms ??
        fails(world, id, `${id} didn't start its timer 'election' when it started.`),
    );
  }).flat();
  const { min, max } = electionTimeoutMs;
  const [least, most] = [Math.min(...waits), Math.max(...waits)];
  if (least >= min && least < min + 50 && most <= max && most > max - 50) return;
  const [from, to] = [Math.round(least), Math.round(most)];
  const range = from === to ? `${to} ms` : `${from} to ${to} ms`;
  const should = `Each wait should be random, from the whole range of ${min} to ${max} ms.`;
  const why = most - least < max - min - 100 ? ', so several will campaign at once' : '';
  violated(`New servers waited for ${range}${why}. ${should}`);
}
