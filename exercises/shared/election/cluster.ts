// Whole clusters that elect a leader: for runs with faults, for liveness, and for model checking.
import {
  covered,
  type Exploration,
  type FaultPlan,
  type Invariants,
  type Process,
  simulate,
  type Simulation,
  type Trace,
  within,
} from '#harness';
import type { SimulationOptions } from '../../../harness/engine/simulator/event-loop.ts';
import type { ExampleMessage } from '../../../harness/engine/simulator/message-fields.ts';
import { checkSettled, type Elections, leaderOf, voteOf } from '../election-invariants.ts';
import { type ServerAction, serverActionsIn } from './actions.ts';
import {
  type ElectionCluster,
  type ElectionMessage,
  isElectionTimer,
  type LogTerms,
} from './protocol.ts';
import type { ElectionObligation, ElectionMonitor, MonitorSetting } from './monitor.ts';

/** What an exercise brings to the shared checks. */
export interface Election<Monitor extends ElectionMonitor = ElectionMonitor> {
  /** The attempt, with what earlier terms left on its disk. */
  readonly Server: new (stored: { currentTerm: number; log: LogTerms }) => Process<never>;
  /** One of each type, with the fields that the lesson declares. */
  readonly messages: readonly ExampleMessage[];
  /** Makes the monitor of one server. */
  readonly refereeOf: (setting: MonitorSetting) => Monitor;
}

export const ELECTORS = ['s1', 's2', 's3', 's4', 's5'] as const;
/** The term in which schedules and model checking begin. */
export const FIRST_ELECTION_TERM = 3;

const FOUR_LOGS = { s1: [1, 1, 2, 2], s2: [1, 3], s3: [1], s4: [1, 3] };

/** A new cluster, one where half of the votes look like a majority, and one that reaches term 10, which is lower as text. */
export const ELECTION_CLUSTERS = {
  three: { logs: { s1: [], s2: [], s3: [] }, firstTerm: 0 },
  four: { logs: FOUR_LOGS, firstTerm: 3 },
  five: { logs: { ...FOUR_LOGS, s5: [1, 1, 1] }, firstTerm: 8 },
} satisfies Record<string, ElectionCluster>;

/** Several times what a run needs, so servers that answer each other without end are told soon. */
export const MAX_ELECTION_EVENTS = 15_000;

type Options = Partial<SimulationOptions<Process<never>>> & { readonly faults?: FaultPlan };

export function electionWorld(
  { Server, messages }: Election,
  cluster: ElectionCluster,
  { faults = [], ...options }: Options = {},
): Simulation {
  return simulate({
    processes: electionServers(Server, cluster),
    faults: within(Object.keys(cluster.logs), faults),
    maxEvents: MAX_ELECTION_EVENTS,
    messages,
    ...options,
  });
}

/** The `processes` of a simulation of this cluster. */
export function electionServers(
  Server: Election['Server'],
  { logs, firstTerm: currentTerm }: ElectionCluster,
) {
  return Object.fromEntries(
    Object.entries(logs).map(([id, log]) => [id, () => new Server({ currentTerm, log })]),
  );
}

/** The `invariant` for a `property`: in a run that's over, each server has met these obligations. */
export function refereed(
  { refereeOf: monitorOf }: Election,
  ...obligations: readonly ElectionObligation[]
) {
  return ({
    trace,
    cluster,
  }: {
    readonly trace: Trace;
    readonly cluster: ElectionCluster;
  }): void => {
    for (const id of Object.keys(cluster.logs))
      monitorOf({ ...cluster, id, trace, duties: obligations }).catchUp();
  };
}

// ── Liveness ─────────────────────────────────────────────────────────────────────────────────────

const CALM_MS = 500;
/** The longest election timeout. */
const TIMEOUT_MS = 300;
const SETTLED_MS = CALM_MS + 10 * TIMEOUT_MS;

/** Runs a cluster through its faults, and on until it has had the time to settle. */
export function intoTheCalm(election: Election, cluster: ElectionCluster, faults: FaultPlan) {
  const world = electionWorld(election, cluster, { faults, latencyMs: [5, 15] });
  const { trace } = world.runFor(CALM_MS + 4 * TIMEOUT_MS);
  const wins = trace.all('note').flatMap(serverActionsIn);
  if (!wins.some(({ at = 0 }) => at < CALM_MS)) covered(LEADERLESS);
  // A leader that has stayed for two timeouts needn't be watched to the end: the long life watches one for longer.
  const lastTimeoutMs = trace.all('timeout').findLast(isElectionTimer)?.at ?? 0;
  const hasSettled = wins.length > 0 && lastTimeoutMs <= CALM_MS + 2 * TIMEOUT_MS;
  if (!hasSettled) world.runFor(SETTLED_MS - CALM_MS);
  return { trace, cluster };
}

export const LEADERLESS = 'nobody led when the calm began';

/** Three seconds after the calm began, a server has won the last term, and no other campaigns. @throws Broken */
export function oneLeaderStays({ trace }: { readonly trace: Trace }): void {
  const requests = trace
    .all('send')
    .filter(({ message }) => (message as ElectionMessage).type === 'RequestVote');
  const actions = [...trace.all('note'), ...requests].flatMap(serverActionsIn);
  checkSettled(trace, actions, { calmMs: CALM_MS, settledMs: SETTLED_MS });
}

// ── Model checking ───────────────────────────────────────────────────────────────────────────────

type Past = Elections<ServerAction>;

/** The servers and the monitor of a small cluster. The exercise adds the budgets, which must reach a win in `lastTerm`. */
export function smallElection<Name extends string>(
  Server: Election['Server'],
  logs: ElectionCluster['logs'],
  invariants: Pick<Invariants<ServerAction, Past, Name>, 'nothing' | 'after'>,
  { lastTerm, names = [] }: { readonly lastTerm: number; readonly names?: readonly Name[] },
): Exploration<Process<never>, Past, 'send' | 'note'> {
  const firstTerm = FIRST_ELECTION_TERM;
  const ids = Object.keys(logs);
  // The monitor skips writes, to be fast. So it begins with those that tell the invariants about the servers.
  const writes = ids.flatMap((process) => [
    { kind: 'write', process, key: 'currentTerm', value: firstTerm },
    { kind: 'write', process, key: 'log', value: logs[process] },
  ]);
  return {
    processes: electionServers(Server, { logs, firstTerm }),
    watch: {
      kinds: ['send', 'note'],
      start: writes.reduce((past, write) => invariants.after(past, write), invariants.nothing),
      next: (past, event, trace) => {
        const now = invariants.after(past, event, trace, names);
        if (now === past) return now;
        const candidates = ids.filter((id) => now[voteOf(id, firstTerm + 1)]?.whom === id);
        if (candidates.length > 1) covered('a term had two candidates');
        if (now[leaderOf(lastTerm)]) covered(`a server won term ${lastTerm}`);
        return now;
      },
    },
  };
}
