// The grader's properties: what they generate, and how they judge a run.
import fc from 'fast-check';
import { faultPlans, listOf, property } from '#harness';
import { replicas } from './cluster.ts';
import { inEachStep, trueOutcome } from './invariants.ts';
import { annaAsks, bothAsk, CLUSTERS, hasOneOutcome, inWords } from './runs.ts';

export { covers } from './runs.ts';

/** Generated: at some time, a replica says yes or no. Maybe it wasn't asked, or has answered before. */
const answer = {
  waitMs: fc.nat(22).map((n) => n * 10),
  replica: fc.constantFrom(...replicas),
  answer: fc.constantFrom('yes', 'no'),
};

const generate = {
  faults: faultPlans({ processes: ['anna', ...replicas], messagesPerLink: 3 }), // of every kind
  answers: listOf(24, answer, inWords),
};

/** anna asks 1 to 6 replicas, and gets the generated answers over a faulty network. The invariant has to hold. */
export const outcomeIsAlwaysTrue = property({
  generate,
  sizes: CLUSTERS,
  run: annaAsks,
  invariant: inEachStep(trueOutcome),
});

/** Whatever the answers and the faults are, anna notes exactly one outcome. */
export const endsExactlyOnce = property({
  generate,
  sizes: CLUSTERS,
  run: annaAsks,
  invariant: hasOneOutcome,
});

/** anna and ben ask on a calm network, while up to two replicas are down. */
export const takesOneRoundTrip = property({
  generate: {
    down: listOf(2, { id: fc.constantFrom(...replicas) }, ({ id }) => `${id} is down`),
  },
  sizes: CLUSTERS,
  run: bothAsk,
  invariant: inEachStep(trueOutcome),
});
