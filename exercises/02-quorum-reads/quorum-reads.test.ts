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
  type Trace,
  yourRuns,
} from '#harness';
import { inWords } from '../shared/client-requests.ts';
import {
  checkEnds,
  type QuorumAction,
  quorumInvariants,
  type QuorumPast,
  readEndedBy,
  staleRead,
} from '../shared/quorum-invariants.ts';
import { isAbove } from '../shared/versions.ts';
import { CLIENTS, quorumOf, REPLICAS } from './checks/cluster.ts';
import { keepsNewest } from './checks/replica/cluster.ts';
import {
  crashesWhileStoring,
  longReplicaLife,
  walksWithCrashes,
} from './checks/replica/crash-recovery.ts';
import { repliesToAll } from './checks/replica/obligations.ts';
import { onOneReplica, replicaCovers } from './checks/replica/runs.ts';
import { anySteps } from './checks/replica/steps.ts';
import { anyQuorums, covers, inCluster } from './checks/runs.ts';
import { smallSystems } from './checks/small-systems.ts';
import { withSubstitutes } from './checks/sloppy-quorum.ts';
import { tablesJudgedBy } from './checks/protocol.ts';
import { oldestFirst } from './checks/versions.ts';
import { longLife, walks } from './checks/walks.ts';
import { quorumReads } from './checks/formatter.ts';
import { operationTimeoutMs } from './quorum-reads.ts';

drawnAs(quorumReads);

// ── The property ─────────────────────────────────────────────────────────────────────────────────

/** Invariant: the value of a read is no older than any write that was done before the read began. */
function readsAreFresh(action: QuorumAction, past: QuorumPast, _now: QuorumPast, trace?: Trace) {
  const read = readEndedBy(action, past);
  if (read === undefined) return undefined;
  const isFresh = read.versions.some((version) => !isAbove(read.newestDoneBefore, version));
  return isFresh ? undefined : staleRead(read, past, trace);
}

/** All invariants of clients, with the one above as `fresh`. They judge the examples and the game, too. */
export const clients = quorumInvariants(quorumOf, { fresh: readsAreFresh });

/** Generated: at some time, a client begins to read or write a key. */
const request = {
  atMs: fc.nat(30).map((n) => n * 20),
  client: fc.constantFrom(...CLIENTS),
  op: fc.constantFrom('write', 'read'),
  key: fc.constantFrom('x', 'x', 'x', 'y'),
};
const untilMs = 600;

const generate = {
  quorums: anyQuorums, // 3 to 5 replicas, with R + W > N
  network: faultPlans({
    processes: [...CLIENTS, ...REPLICAS],
    kinds: ['lose', 'delay', 'duplicate', 'partition', 'pause', 'clock-offset'],
    messagesPerLink: 6,
    untilMs,
  }),
  crashes: faultPlans({ processes: REPLICAS, kinds: ['crash', 'disk-loss'], crashes: 4, untilMs }),
  requests: listOf(24, request, inWords),
};

/** Whatever is generated, every read is fresh, and no operation ends twice. The guarantee `fresh-reads` checks this. */
const freshReads = property({
  generate,
  // 'fresh' names the situations that the runs have to cover.
  run: inCluster('fresh'),
  invariant: clients.holding('fresh', 'once'),
});

// ── Examples ─────────────────────────────────────────────────────────────────────────────────────

export const { schedule, drawing } = tablesJudgedBy(clients);

// An example shows one run, from top to bottom. Each replica has a column:
//
//   old, new      has this value, and replies with it
//   stored        gets the client's value, and acknowledges it
//   ·             gets no message in this row
//
// There are N = 3 replicas, with R = 2 and W = 2. Each example runs several times: also with replies that
// arrive twice or in reverse order, and with values like 0 and null.
//
// `walks(10, …)` generates ten runs, in which bob does 14 operations with changing keys, replicas, R and W. Other
// clients write, and messages get lost, come late or come again. On a mild network, each operation still gets enough
// replies. Each of bob's steps is compared with what the replicas have and what they replied.

// ── Versions and replicas ────────────────────────────────────────────────────────────────────────

example(
  'newest',
  'The newest reply is the one with the highest version, no matter which arrived first.',
  { points: 5 },
  oldestFirst(
    '0.nobody 1.alice 1.bob 2.alice 9.ben 9.bob 10.alice 10.bob 99.anna 99.annabel 100.alice 1000.alice',
  ),
);

safety(
  'replica-keeps-newest',
  'A replica replies to every request, and never goes back to an older version.',
  { points: 15, explains: ['keeps'], runs: 100, covers: replicaCovers },
  property({
    // Fetches and stores from two clients, in any order of versions, some at once or twice. And restarts.
    generate: { steps: anySteps },
    run: onOneReplica,
    invariant: keepsNewest,
    eventually: repliesToAll,
  }),
);

// ── Clients ──────────────────────────────────────────────────────────────────────────────────────

example(
  'read-hears-r',
  'A read waits for exactly R replicas, and returns the newest of their values.',
  { points: 10, explains: ['waits', 'newest', 'asks'] },
  schedule(`
                         r1            r2            r3
    at first             old           new           old
    bob reads new        old           new           ·             two replies are enough`),
  walks(10, 'mild', ['read']),
);

example(
  'write-reaches-w',
  "A write replaces what was there before, and it's done exactly when W replicas have it.",
  { points: 10, explains: ['asks first', 'reaches', 'spread', 'asks'] },
  schedule(`
                         r1            r2            r3
    at first             old           new           old
    alice writes newer   stored        new           ·             one replica has it
    alice is done        ·             ·             stored        two have it
    bob reads newer      ·             new           newer         its version is higher`),
  walks(20, 'mild', ['read', 'write', 'write']),
);

example(
  'time-out-is-pending',
  'A write that was sent and timed out is pending. The client never undoes it or reuses its version.',
  { points: 15, explains: ['versions'], invariants: ['pending'] },
  schedule(`
                         r1            r2            r3
    at first             old           old           old
    alice writes new     stored        old           ·             one replica has it
    alice gives up                                                 somebody may read it, so it's pending
    alice writes newer   ·             stored        stored        with a new version
    bob reads newer      new           newer         ·`),
  schedule(`
                         r1            r2            r3
    at first             old           new           new
    alice writes newer   old           ·             ·             one reply is too few to choose a version
    alice gives up`),
  // Half of the operations time out. Then all writes do, because their values reach too few replicas.
  walks(30, 'lossy', ['read', 'write', 'write']),
  walks(12, 'partitioned', ['read', 'write', 'write']),
  // Writes to hundreds of keys time out.
  longLife,
);

example(
  'read-repair',
  'A read updates the replicas that replied with something older.',
  { points: 5 },
  schedule(`
                         r1            r2            r3
    at first             old           new           old
    bob reads new        old           new           ·
    bob repairs          new           ·             ·             he sends r1 what r2 has
    bob reads new        ·             new           old
    bob repairs          ·             ·             new`),
  walks(22, 'lossy', ['read', 'read', 'read', 'write'], 'repairs'),
);

example(
  'survives-crashes',
  "A write that is done survives crashes, even if replicas lose everything they haven't flushed.",
  { points: 5, explains: ['keeps'] },
  schedule(`
                         r1            r2            r3
    at first             old           old           old
    alice writes new     stored        stored        ·
    r1 restarts                                                    and loses what it hasn't flushed
    bob reads new        new           ·             old`),
  // One replica crashes between any two lines of its code. It never goes back, or mixes up values and versions.
  crashesWhileStoring('first', 'second', null),
  walksWithCrashes(16),
  longReplicaLife,
);

// ── Generated runs of a whole cluster ────────────────────────────────────────────────────────────

safety(
  'one-version-each',
  'Every write has its own version, higher than that of any write that was done before it began.',
  { points: 10, invariants: ['versions'], runs: 60, covers: covers.versions },
  // And a client never calls a write failed that it has sent, or ends an operation twice.
  property({
    generate,
    run: inCluster('versions'),
    invariant: clients.holding('versions', 'pending', 'once'),
  }),
);

safety(
  'fresh-reads',
  'With R + W > N, a read never returns a value older than a write that was done before it began.',
  {
    points: 10,
    restsOn: ['replica-keeps-newest', 'survives-crashes', 'one-version-each'],
    invariants: ['fresh'],
    runs: 60,
    covers: covers.fresh,
  },
  freshReads,
);

// ── The same requests while replicas stay down, then every order in small clusters ───────────────

liveness(
  'ends-in-time',
  'Every operation ends in time, and it succeeds if enough replicas stay up.',
  { points: 5, runs: 60, covers: covers.ending },
  property({
    generate: {
      quorums: anyQuorums,
      crashes: faultPlans({
        processes: REPLICAS,
        kinds: ['crash'],
        crashes: 3,
        heals: false,
        untilMs,
      }),
      requests: generate.requests,
    },
    run: inCluster('ending'),
    eventually: ({ trace }) => checkEnds(trace, quorumOf, operationTimeoutMs),
  }),
);

exhaustive(
  'every-order',
  'In small clusters, no order of events makes a read stale or gives two writes the same version.',
  {
    points: 5,
    explains: ['versions', 'fresh'],
    covers: ['a read overlapped a write', 'a replica crashed', 'a write was done'],
  },
  () => smallSystems(clients),
);

// ── Where R + W > N doesn't help ─────────────────────────────────────────────────────────────────

example(
  'sloppy-quorum',
  'You can predict what a read returns after a write that went to substitutes.',
  { points: 5 },
  withSubstitutes(`
                         r1           r2           r3        s1        s2        s3
    at first             old          old          old       ·         ·         ·
    alice writes new     ·            ·            ·         stored    stored    ·         instead of r1 to r3
    bob reads            any answer   any answer   ·         ·         ·         ·
    bob got sloppyRead()`),
);

// Have you caught bugs with `npm run catch 02`? Paste your runs into mine.test.ts in this
// folder. That file is for all tests of your own, and no update touches it.
yourRuns(drawing, ``);
