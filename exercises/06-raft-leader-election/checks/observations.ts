// What the test file's invariants get to see, and how they become the rules of a `Protocol`.
import type { Fact, ProcessId } from '#harness';
import { leaderOf, voteOf } from '../../shared/election-invariants.ts';
import { heartbeatIn, messageTermIn, voteIn, winIn } from '../../shared/election/facts.ts';
import { rulesFromInvariants } from '../../shared/election/invariant-rules.ts';
import { logEnd } from '../../shared/election/protocol.ts';
import type { Message } from '../raft-leader-election.ts';
import { highestSentKey, logKey, type RaftRule, sentBeforeCrashKey, type State } from './state.ts';
import type { Why } from './wording.ts';

/**
 * Something that a server does in a term. A request for votes counts as the candidate's vote for itself. Each vote and each
 * heartbeat is also an action 'sends a message'.
 */
export type Action = { readonly server: ProcessId; readonly term: number } & (
  | { readonly does: 'votes'; readonly candidate: ProcessId }
  | { readonly does: 'wins' | 'sends a heartbeat' | 'sends a message' }
);

/** What the servers have shown before an action, in their messages and notes. No crash wipes this. */
export interface Past {
  readonly servers: readonly ProcessId[];
  /** The candidate that has the server's vote in this term. */
  voteOf(server: ProcessId, term: number): ProcessId | undefined;
  /** The server that has won this term. */
  leaderOf(term: number): ProcessId | undefined;
  /** The highest term in any message that the server has sent. */
  highestTermOf(server: ProcessId): number;
  /** The highest term in any message that the server sent before its last crash. */
  highestTermBeforeCrashOf(server: ProcessId): number;
  logEndOf(server: ProcessId): { readonly lastLogIndex: number; readonly lastLogTerm: number };
}

/** Returns true if an action is fine, and otherwise a sentence, or the function from wording.ts that makes one. */
export type Invariant = (action: Action, past: Past) => boolean | string | Why;

/** The ids that `--json` reports, by the name of the invariant's function. */
const IDS: Readonly<Record<string, InvariantName>> = {
  termsOnlyGrow: 'terms',
  oneVotePerTerm: 'votes',
  electionRestriction: 'logs',
  electionIsSafe: 'leaders',
};

export type InvariantName = 'terms' | 'votes' | 'logs' | 'leaders';
export type RaftRules = Readonly<Record<InvariantName, RaftRule>>;

const rules = rulesFromInvariants<Message, Action, Past>({ ids: IDS, actionsIn, pastOf });

/** The `invariants` of a `Protocol`. With `only`, they judge just that server, because the others are stub peers. */
export const rulesOf = (invariants: readonly Invariant[], only?: ProcessId) =>
  rules.rulesOf(invariants, only) as RaftRules;

/** The actions in a fact, each with its place in the trace. A vote or a heartbeat is a message, too. */
function* actionsIn(fact: Fact<Message>) {
  const server = fact.by;
  const [vote, win, heartbeat, message] = [voteIn, winIn, heartbeatIn, messageTermIn].map((read) =>
    read(fact),
  );
  if (vote) {
    const candidate = vote.whom ?? server;
    yield [{ server, term: vote.term, does: 'votes', candidate }, vote] as const;
  }
  if (win) yield [{ server, term: win.term, does: 'wins' }, win] as const;
  if (heartbeat)
    yield [{ server, term: heartbeat.term, does: 'sends a heartbeat' }, heartbeat] as const;
  if (message?.does === 'says')
    yield [{ server, term: message.term, does: 'sends a message' }, message] as const;
}

function pastOf(state: State, servers: readonly ProcessId[]): Past {
  return {
    servers,
    voteOf: (server, term) => state[voteOf(server, term)]?.whom,
    leaderOf: (term) => state[leaderOf(term)]?.by,
    highestTermOf: (server) => state[highestSentKey(server)]?.term ?? -Infinity,
    highestTermBeforeCrashOf: (server) => state[sentBeforeCrashKey(server)]?.term ?? -Infinity,
    logEndOf: (server) => logEnd(state[logKey(server)]?.log),
  };
}
