// Puts the cluster, the invariants and the verbs together: a protocol for each choice of remedies, and one for the game.
import { needsHistory, Protocol, type ProtocolDefinition, type Row, StubPeer } from '#harness';
import { electionServers, MAX_ELECTION_EVENTS } from '../../shared/election/cluster.ts';
import { ELECTION_OBLIGATIONS, type ElectionObligation } from '../../shared/election/monitor.ts';
import { ELECTION_DEFINITION, monitorsFor } from '../../shared/election/tables.ts';
import { drawnCluster, electionVariants } from '../../shared/election/variants.ts';
import { allRemedies, type Message, type Settings } from '../election-stall-lab.ts';
import { attemptWith, type Context, messages, OPERATOR } from './cluster.ts';
import { gameVerbs } from './game-verbs.ts';
import { plainRaft } from './invariants.ts';
import { initial, next, type RaftRule, type State } from './state.ts';
import { NO_LATENCY, verbs } from './verbs.ts';

export type Raft = Protocol<Message, string, State, Context>;

/** For the examples, with these remedies. The test file states the invariant `terms`. */
export function protocolWith(terms: RaftRule, remedies: Settings): Raft {
  return new Protocol({
    ...definitionOf(terms, remedies, ELECTION_OBLIGATIONS, (rows) =>
      rows.some(({ deed }) => deed === NO_LATENCY) ? 0 : 1,
    ),
    verbs,
    // In the second variant, elections happen at 0 ms, which code may take for "never".
    variants: (table) =>
      electionVariants(table).map((rows, nth) =>
        nth === 1 ? [{ deed: NO_LATENCY, answers: new Map() }, ...rows] : rows,
      ),
  });
}

/** For the game. Its monitors only judge that a server asks all others, because the players' cells predict the rest. */
export function gameWith(terms: RaftRule): Raft {
  return new Protocol({
    ...definitionOf(terms, allRemedies, ['asking'], () => 0),
    verbs: gameVerbs,
  });
}

/** All of a definition but its verbs. The monitors judge the `duties`. */
function definitionOf(
  terms: RaftRule,
  remedies: Settings,
  duties: readonly ElectionObligation[],
  latencyMsIn: (rows: readonly Row[]) => number,
): Omit<ProtocolDefinition<Message, string, State, Context>, 'verbs'> {
  return {
    ...ELECTION_DEFINITION,
    cluster(size, rows) {
      const { attempt, cluster } = readSetUp(size, rows, remedies);
      return {
        processes: electionServers(attempt.Server, cluster),
        clients: { [OPERATOR]: StubPeer },
        latencyMs: latencyMsIn(rows),
        maxEvents: MAX_ELECTION_EVENTS,
      };
    },
    messages,
    state: { initial, next },
    // `terms` only holds with PreVote. It asks which messages have arrived, which would multiply the model checker's states.
    invariants: remedies.preVote ? { ...plainRaft, terms: needsHistory(terms) } : plainRaft,
    context({ ids, trace }, rows) {
      const size = ids.filter((id) => id !== OPERATOR).length;
      const { attempt, cluster, settings, kinds } = readSetUp(size, rows, remedies);
      return {
        monitors: monitorsFor(attempt, { ...cluster, trace, duties }),
        settings,
        unplayedSetUp: kinds,
      };
    },
  };
}

const SET_UP_ROW = /^(logs|timeouts start at|all begin in|messages take)/;

/** Reads the rows at the top of a table, which say how its run begins. `kinds` are their first words. */
function readSetUp(size: number, rows: readonly Row[], remedies: Settings) {
  const end = rows.findIndex(({ deed }) => !SET_UP_ROW.test(deed));
  const top = end < 0 ? rows : rows.slice(0, end);
  const [drawnMin] = top.flatMap(({ deed }) => /(?<=^timeouts start at )\d+/.exec(deed) ?? []);
  const { min, max } = remedies.electionTimeoutMs;
  const settings = { ...remedies, electionTimeoutMs: { min: Number(drawnMin ?? min), max } };
  return {
    attempt: attemptWith(settings, { isManual: true }),
    cluster: drawnCluster(size, top),
    settings,
    kinds: new Set(top.flatMap(({ deed }) => deed.split(' ', 1))),
  };
}
