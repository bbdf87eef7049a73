// Plays what the test file's properties generate, and counts whether the runs reach the situations that matter.
import { cover, type FaultPlan, percentsOf, type Situations, type Trace, walk } from '#harness';
import { electionWorld, oneLeaderStays, refereed } from '../../shared/election/cluster.ts';
import type { ElectionCluster } from '../../shared/election/protocol.ts';
import type { ElectionObligation } from '../../shared/election/monitor.ts';
import { firstSeatOf } from '../../shared/election/walks.ts';
import { allRemedies, type PreVote } from '../election-stall-lab.ts';
import { attempt } from './cluster.ts';
import type { Raft } from './protocol.ts';
import { type Move, Rivals } from './rivals.ts';
import { isWin } from './state.ts';

/** How long a cluster runs: several election timeouts. */
const RUN_MS = 1600;
const MAX_LATENCY_MS = 80;

interface Generated {
  readonly faults: FaultPlan;
  readonly moves: readonly { readonly does: Move; readonly seed: number }[];
}

/**
 * The `run` for a `property`, in two independent parts. First, stub peers (rivals) play the moves against the server s1,
 * whose monitor judges these obligations. Then a whole cluster runs with the faults.
 */
export function runOf(...obligations: readonly ElectionObligation[]) {
  return ({ faults, moves }: Generated, cluster: ElectionCluster) => {
    const size = Object.keys(cluster.logs).length;
    // One size is enough here, and with four, half of the votes look like a majority.
    if (size === 4)
      walk(new Rivals({ ...firstSeatOf(size), duties: obligations }, allRemedies).allMoves, moves);
    const { trace } = electionWorld(attempt, cluster, {
      faults,
      latencyMs: [1, MAX_LATENCY_MS],
    }).runFor(RUN_MS);
    cover(situations, trace);
    return { trace };
  };
}

/** The `invariant` for a `property`: judges a finished run by some of the protocol's invariants. */
export function holding(raft: Raft, ...names: readonly string[]) {
  return ({ trace }: { readonly trace: Trace }): void =>
    void raft.check(trace, trace.processes, names);
}

/** Situations that really test the guarantees, and in how many of 100 runs they must happen. */
const situations: Situations<Trace> = {
  'a server won an election': [60, (trace) => trace.all('note').some(isWin)],
  'a server had to ask for pre-votes again': [
    15,
    (trace) => {
      const asked = trace.all('send').flatMap(({ process, to, message }) => {
        const { type, nextTerm } = message as PreVote;
        return type === 'PreVote' ? [`${process} ${to} ${nextTerm}`] : [];
      });
      return new Set(asked).size < asked.length;
    },
  ],
};

export const covers = percentsOf(situations);

/**
 * Liveness: one leader stays. If none does, the monitors first look for a vote that was wrongly refused, because that
 * names the cause.
 *
 * @throws Broken
 */
export function checkLeaderStays(run: {
  readonly trace: Trace;
  readonly cluster: ElectionCluster;
}): void {
  try {
    oneLeaderStays(run);
  } catch (unsettled) {
    refereed(attempt, 'granting')(run);
    throw unsettled;
  }
}
