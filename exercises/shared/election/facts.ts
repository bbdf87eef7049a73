// Reads the facts of a `Protocol` as votes, wins and heartbeats, for the state and the invariants of an election.
import type { Fact, Stamp } from '../../../harness/engine/scripted/protocol/history.ts';
import { type Elections, keep, leaderOf, voteOf } from '../election-invariants.ts';
import type { ServerAction } from './actions.ts';
import { type ElectionMessage, grantsVote, senderTerm } from './protocol.ts';

/** An action with the place of its fact, so that a violation can point to it. */
export type StampedAction = ServerAction & Pick<Stamp, 'index'>;

type ElectionFact = ElectionMessage & Stamp;

/** An action by the process of a fact, at that fact's place in the run. */
export function actionAt({ by, at, index }: Stamp, does: string, term: number): StampedAction {
  return { does, by, term, at, index };
}

/** The vote that a server sends in this fact. A request for votes is a vote for itself. */
export function voteIn(fact: ElectionFact): StampedAction | undefined {
  const isRequest = fact.type === 'RequestVote';
  if (!isRequest && !grantsVote({ message: fact })) return undefined;
  const { by, peer, at, index } = fact;
  return { does: 'votes', by, term: senderTerm(fact), at, index, whom: isRequest ? by : peer };
}

/** The win that a server announces in this fact. */
export function winIn(fact: ElectionFact): StampedAction | undefined {
  if (fact.type !== 'note') return undefined;
  const { leads } = ((fact as Fact<never, 'note'>).about ?? {}) as { readonly leads?: number };
  return leads === undefined ? undefined : actionAt(fact, 'leads', leads);
}

/** The heartbeat that a server sends in this fact. */
export function heartbeatIn(fact: ElectionFact): StampedAction | undefined {
  return fact.type === 'AppendEntries' ? actionAt(fact, 'beats', senderTerm(fact)) : undefined;
}

/** The term of any message that a server sends (`says`) or receives (`hears`) in this fact. */
export function messageTermIn(fact: ElectionFact): StampedAction | undefined {
  if (fact.peer === undefined) return undefined;
  return actionAt(fact, fact.type.startsWith('got ') ? 'hears' : 'says', senderTerm(fact));
}

/** Adds the fact if it's a server's first vote in a term, or a term's first win. */
export function withVoteOrWin(state: Elections<StampedAction>, fact: ElectionFact) {
  const action = voteIn(fact) ?? winIn(fact);
  if (action === undefined) return state;
  const key = action.does === 'votes' ? voteOf(action.by, action.term) : leaderOf(action.term);
  return state[key] ? state : keep(state, key, action);
}
