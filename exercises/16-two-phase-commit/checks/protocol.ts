// Puts the servers, the invariants and the verbs together: a protocol for whole clusters, and one for each side alone.
import { Protocol, type ProtocolDefinition, StubPeer } from '#harness';
import type { Message } from '../two-phase-commit.ts';
import { agency, cluster, messages, participants } from './cluster.ts';
import { atomicity, supporting } from './invariants.ts';
import {
  actionIn,
  type CommitProtocol,
  type CommitRule,
  type Context,
  initial,
  next,
  type State,
} from './state.ts';
import { isTraffic } from './traffic.ts';
import { verbs } from './verbs.ts';

/** Enough for a table with a thousand transactions, or a thousand retries. */
const maxEvents = 50_000;

/** Leaves out the transactions of a row `30 more trips`, of which the trace has only one side. */
const nextWithoutTraffic: typeof next = (state, fact) => {
  const action = actionIn(fact);
  return action && !isTraffic(action.tx) ? next(state, fact) : state;
};

// Atomicity, and the invariants that it rests on, judge every kind of run.
export const { bothSides, loneCoordinator, loneParticipant } = protocolsWith(atomicity);

/** Makes the three protocols, with this invariant about atomicity. */
export function protocolsWith(
  atomicity: CommitRule,
): Record<'bothSides' | 'loneParticipant' | 'loneCoordinator', CommitProtocol> {
  const definition: Omit<ProtocolDefinition<Message, string, State, Context>, 'cluster'> = {
    sizes: [participants.length],
    messages,
    scriptedTimers: [],
    observes: ['send', 'note'],
    state: { initial, next: nextWithoutTraffic },
    invariants: { ...supporting, atomicity },
    obligations: [],
    verbs,
    // A crash may keep a prepare or a yes from going out, and then nobody can react to it. An abort needs no cause,
    // because a coordinator may give up at any time.
    causes: {
      vote: ({ by, tx }, history) => history.last('prepare', { peer: by, tx }),
      inquiry: ({ by, tx }, history) => history.last('prepare', { peer: by, tx }),
      decision: ({ peer, tx, outcome }, history) =>
        outcome === 'abort' || history.last('vote', { by: peer, tx, vote: 'yes' }),
    },
    context: () => ({ tx: '' }),
  };
  const stubs = Object.fromEntries(participants.map((id) => [id, StubPeer]));
  return {
    // All servers are the attempt's, and each message takes 10 ms.
    bothSides: new Protocol({
      ...definition,
      cluster: (size) => ({ ...cluster(participants.slice(0, size)), maxEvents }),
      setUp: (run) => void run.release(),
      state: { initial, next },
    }),
    // The table plays the coordinator, so only the invariants about a participant apply.
    loneParticipant: new Protocol({
      ...definition,
      cluster: () => ({ ...cluster(['hotel']), clients: { [agency]: StubPeer }, maxEvents }),
      invariants: { votes: supporting.votes, alone: supporting.alone, atomicity },
    }),
    // The table plays three participants.
    loneCoordinator: new Protocol({
      ...definition,
      cluster: () => ({ ...cluster([]), processes: stubs, maxEvents }),
    }),
  };
}
