import {
  covered,
  type Exploration,
  type FaultPlan,
  type Happened,
  type ProcessId,
  Puppet,
  simulate,
  type Simulation,
  within,
} from '#harness';
import { type Entry, type Message, RaftServer } from '../replicated-log.ts';
import { Client } from './client.ts';
import { beginning, laws, type Log, type Logs, type Past } from './laws.ts';

export const servers = ['s1', 's2', 's3', 's4', 's5'] as const;
export const clients = ['alice', 'bob'] as const;
/** The term in which all servers are at first. */
export const FIRST_TERM = 3;

export type World = Simulation<RaftServer | Client | Puppet<Message>>;

/** One of each type, with the fields that the brief declares. */
export const messages: readonly Message[] = [
  { type: 'Write', id: 1, command: 'x' },
  { type: 'WriteReply', id: 1, outcome: 'done', leaderId: 's1' },
  {
    type: 'AppendEntries',
    term: 4,
    leaderId: 's1',
    prevLogIndex: 1,
    prevLogTerm: 1,
    entries: [],
    leaderCommit: 0,
  },
  { type: 'AppendEntriesReply', term: 4, success: true, matchIndex: 1 },
  { type: 'RequestVote', term: 4, candidateId: 's1', lastLogIndex: 1, lastLogTerm: 1 },
  { type: 'RequestVoteReply', term: 4, voteGranted: true },
];

interface Options {
  readonly faults?: FaultPlan;
  readonly seed?: number;
  readonly maxEvents?: number;
  readonly latencyMs?: number | readonly [number, number];
  readonly firstTerm?: number;
  readonly server?: typeof RaftServer;
  readonly client?: typeof Client | typeof Puppet<Message>;
}

/** A cluster whose servers have lived before, and have these logs, and two clients. */
export function cluster(
  logs: Logs,
  { faults = [], firstTerm, server, client = Client, ...options }: Options = {},
): World {
  return simulate<RaftServer | Client | Puppet<Message>>({
    processes: serversWith(logs, server, firstTerm),
    clients: Object.fromEntries(clients.map((id) => [id, client])),
    faults: within([...Object.keys(logs), ...clients], faults),
    maxEvents: 20_000,
    messages,
    ...options,
  });
}

function serversWith(logs: Logs, Server = RaftServer, currentTerm = FIRST_TERM) {
  return Object.fromEntries(
    Object.entries(logs).map(([id, log]) => [id, () => new Server({ currentTerm, log })]),
  );
}

/**
 * Nobody calls steps 5 and 6 until they're written. So an attempt without them would look wrong, not unfinished.
 *
 * @throws ToDo
 */
export function needsAllSteps(): void {
  cluster({ s1: [] }).call('s1', 'commits', (server) => {
    if (!(server instanceof RaftServer)) return;
    server.advanceCommitIndex?.();
    server.applyCommitted?.();
  });
}

/** `1a 2b` is a log whose second entry is the command b, from term 2. */
export function logOf(text: string, termsBefore = 0): Log {
  return text
    .split(' ')
    .filter((word) => /^\d/.test(word))
    .map((word): Entry => {
      const [, term = '', command = ''] = /^(\d+)(.*)$/.exec(word) ?? [];
      return { term: Number(term) + termsBefore, command };
    });
}

export function logsOf(texts: Readonly<Record<ProcessId, string>>): Logs {
  return Object.fromEntries(Object.entries(texts).map(([id, text]) => [id, logOf(text)]));
}

// ── Every order of events, in systems small enough to try them all ───────────────────────────────

type Small = Exploration<
  RaftServer | Puppet<Message>,
  Past,
  'write' | 'append' | 'forgot' | 'note' | 'crash' | 'send'
>;

export function smallSystems(): readonly Small[] {
  needsAllSteps();
  return [
    // Raft's Figure 8: s1 led term 2, and s3 led term 3. Their entries never got to anybody else.
    small({ s1: '1a 2b', s2: '1a', s3: '1a 3c' }, Calm, { timeouts: 2 }),
    // A crash at any moment.
    small({ s1: '1a', s2: '1a', s3: '1a' }, Busy, { timeouts: 1, crashes: 1 }),
    // A message that arrives twice.
    small({ s1: '1a 2b', s2: '1a', s3: '1a 3c' }, Busy, { timeouts: 1, copies: 1 }),
  ];
}

function small(
  texts: Readonly<Record<ProcessId, string>>,
  Server: typeof RaftServer,
  budgets: Partial<Small>,
): Small {
  const logs = logsOf(texts);
  return {
    processes: serversWith(logs, Server),
    clients: { alice: Puppet<Message> },
    ...budgets,
    deepEnough: 6,
    firstStates: 1_000_000,
    watch: {
      kinds: ['write', 'append', 'forgot', 'note', 'crash', 'send'],
      start: { ...beginning(Object.keys(logs)), logs },
      next: (past, event: Happened, trace) => {
        const now = laws.after(past, event, trace, LAWS);
        const isNew = now.committed.some(({ term }) => term > FIRST_TERM);
        if (isNew) covered('a new leader committed a write');
        return now;
      },
    },
  };
}

/** All of them, except for the one about clients. */
const LAWS = ['matching', 'saved', 'kept', 'order', 'majority', 'safe'] as const;

/** Heartbeats bring nothing new here, and would use up the budget. As in Figure 8, s2 only votes. */
class Calm extends RaftServer {
  protected override setTimer(timer: string, ms: number): void {
    if (timer === 'election' && this.id !== 's2') super.setTimer(timer, ms);
  }
}

/** Each new leader gets a write at once. */
class Busy extends Calm {
  override becomeLeader(): void {
    super.becomeLeader();
    this.receive({ type: 'Write', id: this.currentTerm, command: `w${this.currentTerm}` }, 'alice');
  }
}
