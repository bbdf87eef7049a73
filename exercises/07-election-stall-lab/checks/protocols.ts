// Joins the test file's invariants with the cluster and the verbs: a protocol for each choice of remedies, and one for the game.
// The remedies are this exercise's additions to Raft: stickiness, PreVote and CheckQuorum. A protocol plays tables, in
// which each row says what happens next. A row's `deed` is its text, and its `answers` are its cells.
import {
  needsHistory,
  Protocol,
  type ProtocolDefinition,
  type Row,
  StubPeer,
  type Trace,
} from '#harness';
import { electionServers, MAX_ELECTION_EVENTS } from '../../shared/election/cluster.ts';
import { ELECTION_OBLIGATIONS, type ElectionObligation } from '../../shared/election/monitor.ts';
import {
  awaitDeferredWork,
  ELECTION_DEFINITION,
  monitorsFor,
} from '../../shared/election/tables.ts';
import { drawnCluster, electionVariants } from '../../shared/election/variants.ts';
import { allRemedies, type Message, type Settings } from '../election-stall-lab.ts';
import { attemptWith, type Context, messages, only, OPERATOR, type RaftRun } from './cluster.ts';
import { gameVerbs } from './game-verbs.ts';
import type { Monitor } from './monitor/monitor.ts';
import { type Invariant, type RaftRules, rulesOf } from './observations.ts';
import { initial, next, type State } from './state.ts';
import { NO_LATENCY, verbs } from './verbs.ts';

/** The time that a message takes in an example. */
const LATENCY_MS = 1;

export type Raft = Protocol<Message, string, State, Context>;

/** Returns the protocols that judge each action by the test file's invariants. */
export function protocolsWith(invariants: readonly Invariant[]) {
  const rules = rulesOf(invariants);
  const game = gameWith(rules);
  return {
    withStickiness: protocolWith(rules, only('stickiness')),
    withPreVote: protocolWith(rules, only('preVote')),
    withCheckQuorum: protocolWith(rules, only('checkQuorum')),
    /** Plays a run that somebody has drawn in `npm run catch 07`. */
    drawing: (text: string) => game.drawing(text),
    /** Has all remedies on, and judges the model checker's runs and `npm run live 07`. */
    raft: protocolWith(rules, allRemedies),
  };
}

/** For a `property`: judges each action by these invariants, first in the run's walk if it has one, and then in its cluster. */
export function always(...invariants: readonly Invariant[]) {
  const inCluster = protocolWith(rulesOf(invariants), allRemedies).holding();
  const inWalk = protocolWith(rulesOf(invariants, 's1'), allRemedies).holding();
  return (run: {
    readonly trace: Trace;
    readonly walk?: Trace | undefined;
    readonly interruptedWalk?: () => Trace | undefined;
  }): void => {
    if (run.walk) inWalk({ trace: run.walk });
    const interrupted = run.interruptedWalk?.();
    if (interrupted) inWalk({ trace: interrupted });
    inCluster(run);
  };
}

/** The protocol that plays the examples, with these remedies on. */
export function protocolWith(invariants: RaftRules, remedies: Settings): Raft {
  return new Protocol({
    ...definitionOf(invariants, remedies, ELECTION_OBLIGATIONS, (rows) =>
      rows.some(({ deed }) => deed === NO_LATENCY) ? 0 : LATENCY_MS,
    ),
    verbs,
    onSettle(run) {
      awaitDeferredWork(run);
      if (hasWaitedTooLong(run)) run.scope.hasLeftTheScript = true;
      ELECTION_DEFINITION.onSettle(run);
    },
    // Each table is played in three variants. In the second, messages take no time. So a leader is heard at 0 ms, which
    // an attempt may mistake for "never".
    variants: (table) =>
      electionVariants(table).map((rows, nth) =>
        nth === 1 ? [{ deed: NO_LATENCY, answers: new Map() }, ...rows] : rows,
      ),
  });
}

/**
 * Whether a server may have given up on its leader only because the rows have waited for deferred work. The cells then no
 * longer fit, but the monitors go on judging each decision by its real time.
 */
function hasWaitedTooLong({ context, nowMs }: RaftRun): boolean {
  const monitors = [...context.monitors.values()];
  const waitedMs = monitors.reduce((sum, each) => sum + each.waitedMs, 0);
  const isAlive = (server: Monitor, atMs: number) => server.leaderAt(atMs).is === 'alive';
  return (
    waitedMs > 0 &&
    monitors.some((each) => isAlive(each, nowMs - waitedMs) && !isAlive(each, nowMs))
  );
}

/**
 * The protocol that plays the game, where messages take no time. Its only obligation is 'asking': a server that times out
 * asks all others. The players' cells predict the rest.
 */
export function gameWith(invariants: RaftRules): Raft {
  return new Protocol({
    ...definitionOf(invariants, allRemedies, ['asking'], () => 0),
    verbs: gameVerbs,
  });
}

/** What the examples' and the game's protocols share. Each server gets a monitor, which judges these obligations. */
function definitionOf(
  { terms, ...plainRaft }: RaftRules,
  remedies: Settings,
  obligations: readonly ElectionObligation[],
  latencyMsIn: (rows: readonly Row[]) => number,
): Omit<ProtocolDefinition<Message, string, State, Context>, 'verbs'> {
  return {
    ...ELECTION_DEFINITION,
    cluster(size, rows) {
      const { attempt, cluster } = readSetUp(size, rows, remedies);
      return {
        processes: electionServers(attempt.Server, cluster),
        // With PreVote, a timeout starts no term. So this client orders the campaigns that a table needs.
        clients: { [OPERATOR]: StubPeer },
        latencyMs: latencyMsIn(rows),
        maxEvents: MAX_ELECTION_EVENTS,
      };
    },
    messages,
    state: { initial, next },
    // The invariant about terms only holds with PreVote. `needsHistory` keeps it out of model checking: it asks which
    // messages have arrived, which would multiply the states.
    invariants:
      remedies.preVote && terms ? { ...plainRaft, terms: needsHistory(terms) } : plainRaft,
    context({ ids, trace }, rows) {
      const size = ids.filter((id) => id !== OPERATOR).length;
      const { attempt, cluster, settings, firstWords } = readSetUp(size, rows, remedies);
      return {
        monitors: monitorsFor(attempt, { ...cluster, trace, duties: obligations }),
        settings,
        // The game ticks each set-up row off when it plays it, to refuse one that comes late or twice.
        pendingSetUpRows: firstWords,
      };
    },
  };
}

/** A set-up row says how a run begins: with which logs, shortest election timeout, term or latency. */
const SET_UP_ROW = /^(logs|timeouts start at|all begin in|messages take)/;

/**
 * Reads the set-up rows at the top of a table. Returns the attendee's server class with its monitor (`attempt`), the logs
 * and the first term (`cluster`), the servers' settings, and the first word of each set-up row.
 */
function readSetUp(size: number, rows: readonly Row[], remedies: Settings) {
  const end = rows.findIndex(({ deed }) => !SET_UP_ROW.test(deed));
  const setUpRows = end < 0 ? rows : rows.slice(0, end);
  const [minInTable] = setUpRows.flatMap(
    ({ deed }) => /(?<=^timeouts start at )\d+/.exec(deed) ?? [],
  );
  const { min, max } = remedies.electionTimeoutMs;
  const settings = { ...remedies, electionTimeoutMs: { min: Number(minInTable ?? min), max } };
  return {
    attempt: attemptWith(settings, { timesOutOnlyOnDemand: true }),
    cluster: drawnCluster(size, setUpRows),
    settings,
    firstWords: new Set(setUpRows.flatMap(({ deed }) => deed.split(' ', 1))),
  };
}
