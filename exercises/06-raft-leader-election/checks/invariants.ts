// Election Safety, and the invariants that it rests on. Each gets a fact, and returns a sentence if it objects.
import { show, type Trace } from '#harness';
import {
  findDoubleVote,
  leaderOf,
  neverWon,
  tooFewVotes,
  twoLeaders,
  voteOf,
  votersFor,
} from '../../shared/election-invariants.ts';
import type { ServerAction } from '../../shared/election/actions.ts';
import { heartbeatIn, messageTermIn, voteIn, winIn } from '../../shared/election/facts.ts';
import { isLogBehind } from '../../shared/election/protocol.ts';
import { reportedAs } from '../../shared/reported-as.ts';
import { highestSentKey, logKey, type RaftRule, sentBeforeCrashKey } from './state.ts';

/** Election Safety: only a term's leader sends heartbeats. A majority voted for it, and there's no second one. */
export const electionSafety = reportedAs<RaftRule>(
  'leaders',
  (fact, { state, members }, _next, trace) => {
    const heartbeat = heartbeatIn(fact);
    if (heartbeat && state[leaderOf(heartbeat.term)]?.by !== heartbeat.by)
      return neverWon(heartbeat, state);

    const win = winIn(fact);
    if (win === undefined) return undefined;
    if (votersFor(win, state).length <= members.length / 2)
      return tooFewVotes(win, state, members, trace);

    const leader = state[leaderOf(win.term)];
    return leader && leader.by !== win.by ? twoLeaders(leader, win) : undefined;
  },
);

/** A server never sends a lower term than it has sent before. */
export const termsOnlyGrow = reportedAs<RaftRule>('terms', (fact, { state }) => {
  const message = messageTermIn(fact);
  // A server `says` the messages that it sends, and `hears` those that it receives.
  if (message?.does !== 'says') return undefined;
  const { by, term } = message;
  // After a restart, a candidate may ask again, but no server may start a term that it was in before.
  const isNewCampaign = fact.type === 'RequestVote' && state[voteOf(by, term)]?.whom !== by;
  const before = isNewCampaign && state[sentBeforeCrashKey(by)];
  if (before && before.term >= term) {
    const why = `although it had been in term ${before.term}`;
    return [`${by} went back: it started term ${term}, ${why}.`, before];
  }
  const known = state[highestSentKey(by)];
  if (known === undefined || known.term <= term) return undefined;
  const why = `It had already sent a message of term ${known.term}, and terms only grow.`;
  return [`${by} went back to term ${term}. ${why}`, known];
});

/** A server has one vote in a term, and gives it to a candidate that asked for it. */
export const oneVotePerTerm = reportedAs<RaftRule>('votes', (fact, { state }, _next, trace) => {
  const vote = voteIn(fact);
  if (vote === undefined) return undefined;
  // `by` votes for `whom`. A request for votes counts as the candidate's vote for itself.
  const { by, term, whom = by } = vote;
  if (whom !== by && state[voteOf(whom, term)]?.whom !== whom) {
    const why = `but ${whom} never asked for votes in that term.`;
    return [`${by} voted for ${whom} in term ${term}, ${why}`];
  }
  const [votedTwice, first] = findDoubleVote(vote, state) ?? [];
  if (first === undefined) return undefined;
  const saved = first.whom === by && trace && savedWithoutVote(first, trace);
  // With the trace, the sentence names what happened between the two votes.
  if (!saved) return findDoubleVote(vote, state, trace);
  return [`${votedTwice} When it started that term, it saved ${saved}.`, first];
});

/** What a candidate wrote in the step that began its campaign, unless its own name is part of that. */
function savedWithoutVote({ by, index = 0 }: ServerAction, trace: Trace): string | undefined {
  const { cause } = trace.at(index);
  const writes = trace.all('write').filter((each) => each.process === by && each.cause === cause);
  const saved = show(Object.fromEntries(writes.map(({ key, value }) => [key, value])));
  return writes.length === 0 || saved.includes(by) ? undefined : saved;
}

/** The election restriction (§5.4.1): no server votes for a candidate whose log is behind its own. */
export const electionRestriction = reportedAs<RaftRule>('logs', (fact, { state }) => {
  const vote = voteIn(fact);
  if (vote === undefined) return undefined;
  const { by, term, whom = by } = vote;
  const [theirs, own] = [whom, by].map((id) => state[logKey(id)]?.log);
  if (!isLogBehind(theirs, own)) return undefined;
  const why = `although ${whom}'s log is behind: its entries are of terms ${show(theirs)}, and those of ${by} are of terms ${show(own)}`;
  return [`${by} voted for ${whom} in term ${term}, ${why}.`];
});

/** The invariants that Election Safety rests on, by their ids. */
export const supporting = {
  terms: termsOnlyGrow,
  votes: oneVotePerTerm,
  logs: electionRestriction,
};
