import fc from 'fast-check';
import {
  drawnAs,
  example,
  exhaustive,
  faultPlans,
  listOf,
  liveness,
  property,
  safety,
  yourRuns,
} from '#harness';
import { closeVotes, largeVote } from './checks/close-votes.ts';
import { replicas } from './checks/cluster.ts';
import { inEachStep } from './checks/invariants.ts';
import { majorities } from './checks/majorities.ts';
import { protocolsWith } from './checks/protocol.ts';
import { annaAsks, bothAsk, CLUSTERS, covers, hasOneOutcome, inWords } from './checks/runs.ts';
import { rivalries } from './checks/small-systems.ts';
import type { Step } from './checks/state.ts';
import { wrongOutcome } from './checks/wording.ts';
import { votes } from './checks/formatter.ts';

drawnAs(votes);

// ── The property ─────────────────────────────────────────────────────────────────────────────────

/** Invariant: at each answer, and when the time is up, anna notes the outcome of the votes so far, if they have one. */
function trueOutcome(step: Step) {
  const right = outcomeOf(step);
  return step.noted === right ? undefined : wrongOutcome(step, right);
}

function outcomeOf({ n, yes, no, isTimeUp }: Step) {
  if (yes > n / 2) return 'reached';
  if (no >= n / 2) return 'failed';
  return isTimeUp ? 'timed out' : undefined;
}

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
const outcomeIsAlwaysTrue = property({
  generate,
  sizes: CLUSTERS,
  run: annaAsks,
  invariant: inEachStep(trueOutcome),
});

// ── Examples ─────────────────────────────────────────────────────────────────────────────────────

// The invariant judges the examples and the game, too.
const { examples, game } = protocolsWith(trueOutcome);
export const drawing = (table: string) => game.drawing(table);

example(
  'majority',
  'Any two majorities share a replica, and no smaller number guarantees that.',
  { points: 10 },
  majorities(`
    replicas     1     2     3     4     5     6     7
    majority     1     2     2     3     3     4     4`),
);

// In these examples, time runs down. Each replica has a column for its answers, and the column `anna` has
// the outcome. A dot means that there isn't any yet. After each example come votes in larger clusters, which
// the last replica decides.

example(
  'reached-at-once',
  'A request succeeds as soon as a majority has said yes, without waiting for the rest.',
  { points: 15 },
  examples.schedule(`
                   r1      r2      r3      r4      anna
    anna asks      yes     ·       ·       ·       ·
    anna hears     ·       yes     ·       ·       ·           half isn't a majority
    anna hears     ·       ·       yes     ·       reached     and r4 doesn't matter`),
  closeVotes('yes', trueOutcome),
);

example(
  'failed-at-once',
  "A request fails as soon as a majority can't say yes anymore, and never earlier.",
  { points: 15 },
  examples.schedule(`
                   r1      r2      r3      r4      anna
    anna asks      yes     ·       ·       ·       ·
    anna hears     ·       no      ·       ·       ·           r3 and r4 could still say yes
    anna hears     ·       ·       no      ·       failed      r4 alone isn't enough`),
  closeVotes('no', trueOutcome),
);

example(
  'one-voice-each',
  'Only the replicas that were asked have a vote, and only their first answer counts.',
  { points: 15 },
  examples.schedule(`
                   r1      r2      r3      anna
    anna asks      yes     ·       ·       ·
    anna hears     yes     ·       ·       ·           r1 repeats itself
    anna hears     no      ·       ·       ·           r1 changes its mind
    anna hears     ·       no      ·       ·
    anna hears     ·       ·       yes     reached`),
  examples.schedule(`
                             r1      r2      r3      r4      r5      anna
    anna asks r1, r2, r3     ·       ·       ·       yes     yes     ·
    anna hears               yes     yes     ·       ·       ·       reached`),
  closeVotes('yes', trueOutcome, { isNoisy: true }),
  closeVotes('no', trueOutcome, { isNoisy: true }),
  largeVote('yes'),
  largeVote('no'),
);

// ── Generated runs, and model checking ───────────────────────────────────────────────────────────

safety(
  'true-outcome',
  "The outcome is always correct, and returned as soon as it's certain.",
  { points: 15, runs: 80, covers },
  outcomeIsAlwaysTrue,
);

liveness(
  'exactly-one-outcome',
  'Every request ends with exactly one outcome, no later than its timeout.',
  { points: 10, runs: 50, covers },
  property({ generate, sizes: CLUSTERS, run: annaAsks, invariant: hasOneOutcome }),
);

exhaustive(
  'never-two-winners',
  'Two coordinators never both win, as long as each replica says yes to only one of them.',
  { points: 10, covers: ['anna won', 'ben won', 'a request failed'] },
  rivalries,
);

liveness(
  'one-round-trip',
  'On a calm network with a majority up, the outcome takes one round trip.',
  { points: 10, runs: 30 },
  property({
    generate: {
      down: listOf(2, { id: fc.constantFrom(...replicas) }, ({ id }) => `${id} is down`),
    },
    sizes: CLUSTERS,
    run: bothAsk,
    invariant: inEachStep(trueOutcome),
  }),
);

// Have you caught bugs with `npm run catch 00`? Paste your runs into mine.test.ts in this
// folder. That file is for all tests of your own, and no update touches it.
yourRuns(drawing, ``);
