// What the test file's invariants get to see, and how they become the rules of a `Protocol`.
import type { Fact, ProcessId } from '#harness';
import { leaderOf, voteOf } from '../../shared/election-invariants.ts';
import { heartbeatIn, messageTermIn, voteIn, winIn } from '../../shared/election/facts.ts';
import { rulesFromInvariants } from '../../shared/election/invariant-rules.ts';
import type { Message } from '../election-stall-lab.ts';
import { preVotesFor, type RaftRule, type State, termKnownTo, wasToldToTakeOver } from './state.ts';
import type { Why } from './why.ts';

/**
 * Something that a server does in a term. It 'campaigns' by sending a RequestVote, which also counts as its vote for itself.
 * With any other message, it 'shows its term'. A PreVote shows the term before the one that it asks about.
 */
export type Action = { readonly server: ProcessId; readonly term: number } & (
  | { readonly does: 'campaigns'; readonly isTransfer: boolean }
  | { readonly does: 'votes'; readonly candidate: ProcessId }
  | { readonly does: 'wins' | 'sends a heartbeat' | 'shows its term' }
);

/** What the servers have sent, received and noted before an action. No crash wipes this. */
export interface Past {
  readonly servers: readonly ProcessId[];
  /** The candidate that has the server's vote in this term. */
  voteOf(server: ProcessId, term: number): ProcessId | undefined;
  /** The server that has won this term. */
  leaderOf(term: number): ProcessId | undefined;
  /** The highest term that the server has started or heard of. A PreVote doesn't count. */
  termKnownTo(server: ProcessId): number;
  /** The servers whose yes about this term has reached the server, and the server itself. */
  preVotersOf(server: ProcessId, term: number): readonly ProcessId[];
  /** Whether a leader has told the server to campaign in this term. */
  wasToldToTakeOver(server: ProcessId, term: number): boolean;
}

/** Returns true if an action is fine, and otherwise a sentence, or the function from why.ts that makes one. */
export type Invariant = (action: Action, past: Past) => boolean | string | Why;

export type RaftRules = Readonly<Record<string, RaftRule>>;

/** The ids that `--json` reports, by the name of the invariant's function. */
const IDS: Readonly<Record<string, string>> = {
  oneVotePerTerm: 'votes',
  electionSafety: 'leaders',
  noNeedlessTerm: 'terms',
};

export const { ruleOf, rulesOf } = rulesFromInvariants<Message, Action, Past>({
  ids: IDS,
  actionsIn,
  pastOf,
});

/** The actions in a fact, each with its place in the trace. */
function* actionsIn(fact: Fact<Message>) {
  const server = fact.by;
  const [vote, win, heartbeat, message] = [voteIn, winIn, heartbeatIn, messageTermIn].map((read) =>
    read(fact),
  );
  if (vote) {
    const { term, whom: candidate = server } = vote;
    yield [{ server, term, does: 'votes', candidate }, vote] as const;
    if (fact.type === 'RequestVote') {
      yield [{ server, term, does: 'campaigns', isTransfer: fact.isTransfer }, vote] as const;
      return;
    }
  }
  if (win) yield [{ server, term: win.term, does: 'wins' }, win] as const;
  if (heartbeat)
    yield [{ server, term: heartbeat.term, does: 'sends a heartbeat' }, heartbeat] as const;
  if (message?.does === 'says')
    yield [{ server, term: message.term, does: 'shows its term' }, message] as const;
}

function pastOf(state: State, servers: readonly ProcessId[]): Past {
  return {
    servers,
    voteOf: (server, term) => state[voteOf(server, term)]?.whom,
    leaderOf: (term) => state[leaderOf(term)]?.by,
    termKnownTo: (server) => termKnownTo(server, state),
    preVotersOf: (by, term) =>
      preVotesFor({ by, term }, state).flatMap((yes) => (yes.term === term ? [yes.from] : [])),
    wasToldToTakeOver: (by, term) => wasToldToTakeOver({ by, term }, state),
  };
}
