// Generated runs of a whole cluster: three clients read and write at random times, under a plan of faults.
import {
  type ClientOperation,
  cover,
  type FaultPlan,
  percentsOf,
  type Process,
  simulate,
  type Situations,
  type Trace,
} from '#harness';
import { anyTwo, isDone, operations, overlaps, precedes } from '../../shared/client-operations.ts';
import { type ClientRequest, follow } from '../../shared/client-requests.ts';
import {
  checkOutcomes,
  majorityOf,
  type OperationOutcome,
  type Quorum,
} from '../../shared/quorum-invariants.ts';
import { operationTimeoutMs } from '../quorum-reads.ts';
import { beginRequest, cluster, quorumOf, REPLICAS } from './cluster.ts';

/** R and W may change in the middle of a run. Each later read quorum still overlaps each earlier write quorum. */
interface Quorums {
  readonly first: Quorum;
  readonly later: Quorum;
}

/** The words for generated quorums in a counterexample. */
export function quorumsInWords({ first, later }: Quorums): string {
  const change = later === first ? '' : `. From ${CHANGE_MS} ms on, ${sizesOf(later)}`;
  return `${first.replicas.length} replicas, ${sizesOf(first)}${change}`;
}

/** Requests from this time on use the `later` quorum. */
const CHANGE_MS = 300;
const sizesOf = ({ R, W }: Quorum) => `R = ${R}, W = ${W}`;

interface Generated {
  readonly quorums: readonly Quorums[];
  readonly network?: FaultPlan;
  readonly crashes: FaultPlan;
  readonly requests: readonly ClientRequest[];
}

/** The `run` of a property: plays the requests and the faults, and counts one group of `SITUATIONS`. */
export function inCluster(counted: keyof typeof SITUATIONS) {
  return ({ quorums: [quorums], network = [], crashes, requests }: Generated): ClusterRun => {
    const world = simulate<Process<never>>({
      ...cluster(),
      faults: [...network, ...crashes],
      latencyMs: [5, 30],
    });
    follow(world, requests, (process, { op, key, atMs }, value) => {
      const quorum = atMs < CHANGE_MS ? quorums?.first : quorums?.later;
      beginRequest({ op, key, value }, quorum ?? majorityOf(REPLICAS.slice(0, 3)))(process);
    });
    const { trace } = world.runFor(END_MS);
    const run = { trace, all: operations(trace) };
    cover<ClusterRun>(SITUATIONS[counted], run);
    return run;
  };
}

/** The `eventually` of a property: judges how each operation of a run has ended. */
export function forEachOperation(isFine: (outcome: OperationOutcome) => boolean | string) {
  return ({ trace }: ClusterRun): void =>
    checkOutcomes(trace, quorumOf, operationTimeoutMs, isFine);
}

/** How long a run lasts. Generated faults are over by 600 ms, and so are the requests. */
const END_MS = 2_000;

// ── How many of 100 runs must get into each situation, so that a pass means something ────────────

interface ClusterRun {
  readonly trace: Trace;
  /** The reads and writes of all clients. */
  readonly all: readonly (ClientOperation & { readonly quorum?: Quorum })[];
}

const isWrite = ({ op }: ClientOperation) => op === 'write';
const twoWritesOverlap = ({ all }: ClusterRun) => anyTwo(all.filter(isWrite), overlaps);

const SITUATIONS = {
  versions: {
    'two writes overlapped': [15, twoWritesOverlap],
    'a write began after another was done': [
      25,
      ({ all }) => anyTwo(all.filter(isWrite), (a, b) => isDone(a) && precedes(a, b)),
    ],
    'a write was given up': [
      6,
      ({ all }) => all.some((one) => isWrite(one) && one.end !== undefined && !isDone(one)),
    ],
  },
  fresh: {
    'a read began after a write was done': [
      25,
      ({ all }) => anyTwo(all, (a, b) => isDone(a) && !isWrite(b) && precedes(a, b)),
    ],
    'a read overlapped a write': [
      25,
      ({ all }) => anyTwo(all, (a, b) => a.op !== b.op && overlaps(a, b)),
    ],
    'a replica restarted': [25, ({ trace }) => trace.all('restart').length > 0],
    'there were four replicas': [12, ({ all }) => all[0]?.quorum?.replicas.length === 4],
    'there were five replicas': [12, ({ all }) => all[0]?.quorum?.replicas.length === 5],
  },
  ending: {
    'an operation was done without a replica that was down': [
      10,
      (run) =>
        run.all.some((one) => one.end?.how === 'responded' && crashesIn(run, one).before > 0),
    ],
    'a replica crashed during a write': [
      5,
      (run) => run.all.some((one) => isWrite(one) && crashesIn(run, one).meanwhile > 0),
    ],
    'fewer than R replicas were up': [
      5,
      (run) =>
        run.all.some((one) => {
          const { replicas: all, R } = quorumOf(one);
          return all.length - crashesIn(run, one).before < R;
        }),
    ],
    'two writes overlapped': [15, twoWritesOverlap],
  },
} satisfies Record<string, Situations<ClusterRun>>;

/** How many replicas of an operation crashed before it began, and how many meanwhile. */
function crashesIn({ trace }: ClusterRun, one: ClientOperation) {
  const { replicas } = quorumOf(one);
  const crashIndexes = trace
    .all('crash')
    .filter((each) => replicas.includes(each.process))
    .map(({ index }) => index);
  const before = crashIndexes.filter((index) => index < (one.index ?? 0)).length;
  const later = crashIndexes.filter((index) => index > (one.end?.index ?? Infinity)).length;
  return { before, meanwhile: crashIndexes.length - before - later };
}

/** For the `covers` of each guarantee. */
export const covers = {
  versions: percentsOf(SITUATIONS.versions),
  fresh: percentsOf(SITUATIONS.fresh),
  ending: percentsOf(SITUATIONS.ending),
};
