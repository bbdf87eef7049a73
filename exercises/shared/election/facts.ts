// Translates what a `Protocol` observes into the steps of Raft's leader election.
//
// A *fact* is one event of a run: a server sent a message (its `type` is 'RequestVote', for example), received one
// ('got RequestVote'), or wrote a note. An *action* is what that means for the election, such as "s1 votes for s2 in term
// 3": `{ by: 's1', does: 'votes', whom: 's2', term: 3 }`. The invariants in ../election-invariants.ts judge actions.
//
// Each function named `…In` returns one kind of action, or undefined if the fact is about something else. actions.ts does
// the same for checks that read a trace's events without a `Protocol`.
import type { Fact } from '#harness';
import type { Stamp } from '../../../harness/teaching/scripted/protocol/history.ts';
import { type Elections, keep, leaderOf, voteOf } from '../election-invariants.ts';
import type { ServerAction } from './actions.ts';
import { type ElectionMessage, grantsVote, senderTerm } from './protocol.ts';

/** An action with its fact's index in the trace, so that a counterexample can mark that event. */
export type StampedAction = ServerAction & Pick<Stamp, 'index'>;

/** Any fact. Its `Stamp` says who did it (`by`), when, and for a message, who is at the other end (`peer`). */
type ElectionFact = ElectionMessage & Stamp;

/** Makes an action with the server, the time and the index of a fact. `does` is the kind of action, such as 'leads'. */
export function actionAt({ by, at, index }: Stamp, does: string, term: number): StampedAction {
  return { does, by, term, at, index };
}

/** A server `votes`: for a candidate by granting its request, or for itself by sending a RequestVote. */
export function voteIn(fact: ElectionFact): StampedAction | undefined {
  const isCandidate = fact.type === 'RequestVote';
  if (!isCandidate && !grantsVote({ message: fact })) return undefined;
  const { by, peer, at, index } = fact;
  return { does: 'votes', by, term: senderTerm(fact), at, index, whom: isCandidate ? by : peer };
}

/** A server `leads`: it has won an election, and says so in a note whose data is `{ leads: term }`. */
export function winIn(fact: ElectionFact): StampedAction | undefined {
  if (fact.type !== 'note') return undefined;
  const { about } = fact as Fact<never, 'note'>;
  const wonTerm = (about as { readonly leads?: number } | undefined)?.leads;
  return wonTerm === undefined ? undefined : actionAt(fact, 'leads', wonTerm);
}

/** A server `beats`: it sends a heartbeat (AppendEntries), which only the leader of its term may do. */
export function heartbeatIn(fact: ElectionFact): StampedAction | undefined {
  return fact.type === 'AppendEntries' ? actionAt(fact, 'beats', senderTerm(fact)) : undefined;
}

/** A server `says` a term by sending any message, and `hears` the sender's term by receiving one. */
export function messageTermIn(fact: ElectionFact): StampedAction | undefined {
  const isMessage = fact.peer !== undefined;
  if (!isMessage) return undefined;
  const isReceived = fact.type.startsWith('got ');
  return actionAt(fact, isReceived ? 'hears' : 'says', senderTerm(fact));
}

/**
 * The state after a fact, for a protocol's `state.next`. It remembers each server's first vote in a term, and each term's
 * first leader. Later ones don't replace those, because the invariants compare them with the first.
 */
export function withVoteOrWin(state: Elections<StampedAction>, fact: ElectionFact) {
  const action = voteIn(fact) ?? winIn(fact);
  if (action === undefined) return state;
  const key = action.does === 'votes' ? voteOf(action.by, action.term) : leaderOf(action.term);
  return state[key] ? state : keep(state, key, action);
}
