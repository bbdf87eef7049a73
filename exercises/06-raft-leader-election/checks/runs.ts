// Plays what the grader's properties generate, and counts whether the runs reach the situations that matter.
import { cover, type FaultPlan, percentsOf, type Situations, type Trace, walk } from '#harness';
import { type Election, electionWorld } from '../../shared/election/cluster.ts';
import { serverActionsIn } from '../../shared/election/actions.ts';
import {
  type ElectionCluster,
  type ElectionPost,
  grantsVote,
} from '../../shared/election/protocol.ts';
import type { ElectionObligation } from '../../shared/election/monitor.ts';
import { ElectionRivals } from '../../shared/election/rivals.ts';
import { firstSeatOf } from '../../shared/election/walks.ts';
import { attemptJudgedBy } from './lesson-rules.ts';
import type { InvariantName, Raft } from './protocol.ts';
import type { Move } from './walks.ts';

/** How long a cluster runs: several election timeouts. */
const RUN_MS = 1000;
const MAX_LATENCY_MS = 100;

interface Generated {
  readonly faults: FaultPlan;
  readonly moves: readonly { readonly does: Move; readonly seed: number }[];
}

/**
 * The `run` for a `property`, in two independent parts. First, stub peers (rivals) play the moves against the server s1,
 * whose monitor judges these obligations. Then a whole cluster runs with the faults.
 */
export function runOf(cluster: ElectionCluster, ...obligations: readonly ElectionObligation[]) {
  return runJudgedBy(attemptJudgedBy({}), cluster, obligations);
}

/** Like `runOf`, with another monitor. */
export function runJudgedBy(
  election: Election,
  cluster: ElectionCluster,
  obligations: readonly ElectionObligation[],
) {
  return ({ faults, moves }: Generated) => {
    const seat = firstSeatOf(Object.keys(cluster.logs).length);
    walk(new ElectionRivals(election, { ...seat, duties: obligations }).moves, moves);
    // On such a slow network several campaigns are under way at once.
    const { trace } = electionWorld(election, cluster, {
      faults,
      latencyMs: [1, MAX_LATENCY_MS],
    }).runFor(RUN_MS);
    cover(situations, trace);
    return { trace, cluster };
  };
}

/** @deprecated Use `raft.holding(rule)`. People's own tests may import this name. */
export const holding = (raft: Raft, name: InvariantName) => raft.holding({ name });

const sentIn = (trace: Trace) => trace.all('send') as readonly ElectionPost[];
const isRequest = ({ message }: ElectionPost) => message.type === 'RequestVote';

/** What has to happen in so many of 100 runs, for the guarantees to mean anything. */
const situations: Situations<Trace> = {
  'a server won an election': [
    30,
    (trace) => trace.all('note').flatMap(serverActionsIn).length > 0,
  ],
  'a term had two candidates': [
    30,
    (trace) => {
      const requests = sentIn(trace).filter(isRequest);
      return requests.some((one) =>
        requests.some(
          ({ from, message }) => message.term === one.message.term && from !== one.from,
        ),
      );
    },
  ],
  'a server restarted after it had voted': [
    10,
    (trace) => {
      const votes = sentIn(trace).filter((sent) => isRequest(sent) || grantsVote(sent));
      return trace
        .all('restart')
        .some((restart) =>
          votes.some(({ from, index }) => from === restart.process && index < restart.index),
        );
    },
  ],
};

export const covers = percentsOf(situations);
