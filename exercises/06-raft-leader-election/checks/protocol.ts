// Puts the cluster, the invariants and the verbs together: one protocol for the examples, and one for the game.
import { Protocol, type Row, type Verb } from '#harness';
import { electionServers, MAX_ELECTION_EVENTS } from '../../shared/election/cluster.ts';
import type { ElectionObligation } from '../../shared/election/monitor.ts';
import { ELECTION_DEFINITION, monitorsFor } from '../../shared/election/tables.ts';
import { drawnCluster, electionVariants } from '../../shared/election/variants.ts';
import type { Message } from '../raft-leader-election.ts';
import {
  type Context,
  LATENCY_MS,
  ManualElectionServer,
  messages,
  type RaftRun,
} from './cluster.ts';
import { hasSkippedATerm } from './expectations.ts';
import { gameVerbs } from './game-verbs.ts';
import { electionSafety, supporting } from './invariants.ts';
import { attemptJudgedBy, type JudgedRules, STATED } from './lesson-rules.ts';
import { initial, next, type RaftRule, type State } from './state.ts';
import { verbs } from './verbs.ts';

export type InvariantName = keyof typeof supporting | 'leaders';
export type Raft = Protocol<Message, InvariantName, State, Context>;

const TABLE_DUTIES = ['asking', 'granting', 'leading', 'waiting', 'following'] as const;
const ALL_RULES = { ...STATED.voting, ...STATED.winning, ...STATED.steppingDown };

/** `raft` judges tables and generated runs by all rules. `game` plays the runs that people draw. */
export const { raft, game } = protocolsWith(electionSafety);

/** The protocol for an example that states these rules of the lesson. */
export const stating = (rules: JudgedRules) =>
  protocolOf(electionSafety, verbs, TABLE_DUTIES, rules);

/** Makes both protocols, with this invariant about leaders. */
export function protocolsWith(leaders: RaftRule): {
  readonly raft: Raft;
  readonly game: Raft;
} {
  return {
    raft: protocolOf(leaders, verbs, TABLE_DUTIES, ALL_RULES),
    // The game's monitors ignore timers, because players check those with a row.
    game: protocolOf(leaders, gameVerbs, ['asking', 'granting', 'leading'], ALL_RULES),
  };
}

/** Each server gets a monitor. `duties` names the obligations that it judges. */
function protocolOf(
  leaders: RaftRule,
  rowVerbs: readonly Verb<RaftRun>[],
  duties: readonly ElectionObligation[],
  rules: JudgedRules,
): Raft {
  const attempt = attemptJudgedBy(rules);
  return new Protocol<Message, InvariantName, State, Context>({
    ...ELECTION_DEFINITION,
    cluster: (size, rows) => ({
      processes: electionServers(ManualElectionServer, clusterIn(size, rows)),
      latencyMs: LATENCY_MS,
      maxEvents: MAX_ELECTION_EVENTS,
    }),
    messages,
    state: { initial, next },
    invariants: { ...supporting, leaders },
    verbs: rowVerbs,
    context: ({ ids, trace }, rows) => ({
      monitors: monitorsFor(attempt, { ...clusterIn(ids.length, rows), trace, duties }),
      rows,
      rowStarts: [],
    }),
    variants: electionVariants,
    // A server may start a new term when it restarts or steps down. A row that no longer fits then ends its table.
    isExcused: hasSkippedATerm,
  });
}

/** The logs and the first term of a table. Servers whose logs are all empty are new, and begin in term 0. */
function clusterIn(size: number, rows: readonly Row[]) {
  const { logs, firstTerm } = drawnCluster(size, rows);
  return { logs, firstTerm: Object.values(logs).flat().length === 0 ? 0 : firstTerm };
}
