// The grader's properties: what they generate, and how they judge a run.
import fc from 'fast-check';
import { faultPlans, listOf, plainValuesIn, property } from '#harness';
import { acceptors, proposers } from './cluster.ts';
import type { Invariant, invariants } from './invariants.ts';
import { duel, learning, leftAlone } from './liveness.ts';
import { paxos } from './protocol.ts';
import { checkAndCover, inCluster, inWords, WANTED } from './timed-runs.ts';

export { aloneCovers } from './liveness.ts';
export { covers } from './timed-runs.ts';

/** Generated: at some time, the client of a proposer asks for a value. */
const request = {
  atMs: fc.constantFrom(0, 10, 20, 30, 50, 100, 200),
  proposer: fc.constantFrom(...proposers),
  value: fc.constantFrom(...WANTED),
};
const requests = listOf(4, request, inWords, plainValuesIn('value'));

/** Up to four requests and any faults, for three, four and five acceptors. A `disk-loss` takes what wasn't flushed. */
const anyRun = {
  generate: {
    faults: faultPlans({
      processes: [...proposers, ...acceptors],
      kinds: ['lose', 'delay', 'duplicate', 'partition', 'crash', 'crash-mid-step', 'disk-loss'],
      crashes: 3,
    }),
    requests,
  },
  sizes: [3, 4, 5],
  run: inCluster,
};

/** The property that these invariants hold after every step of any such run. */
export function inAnyRun(...rules: readonly Invariant[]) {
  const names = rules.map(({ name }) => name as keyof typeof invariants);
  return property({ ...anyRun, invariant: checkAndCover(paxos, ...names) });
}

/** After any faults and requests, the other proposers stop, and so may a minority of the acceptors. Then p1 has to learn a value. */
export const learnsWhenLeftAlone = property({
  generate: {
    crashes: faultPlans({
      processes: ['p2', 'p3', ...acceptors],
      kinds: ['crash', 'crash-mid-step', 'disk-loss'],
      crashes: 3,
    }),
    network: faultPlans({
      processes: [...proposers, ...acceptors],
      kinds: ['lose', 'delay', 'duplicate', 'partition'],
    }),
    requests,
    outages: listOf(
      1,
      { ballots: fc.constantFrom(1, 1, 1, 1, 12, 120) },
      ({ ballots }) => `p1 is cut off until it makes its attempt number ${ballots}`,
    ),
    stopped: listOf(2, { id: fc.constantFrom(...acceptors) }, ({ id }) => `${id} stops for good`),
  },
  sizes: [3, 4, 5],
  run: leftAlone,
  eventually: learning(paxos),
});

/** Two proposers begin so that each interrupts the other. Both have to learn a value. */
export const bothLearnInADuel = property({
  generate: {
    rivals: listOf(
      1,
      { percent: fc.integer({ min: 30, max: 70 }) },
      ({ percent }) => `p2 begins ${percent}% of the way between p1's first two attempts`,
    ),
  },
  run: duel,
  eventually: learning(paxos),
});
