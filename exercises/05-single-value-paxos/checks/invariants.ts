// Safety. Each function gets what a process does now, all that happened before, and the state that follows.
// If that `next` state is the same object as before, the message only repeats an earlier one. A rule objects by returning
// a sentence, and the earlier facts that show it. In a fact, `by` is the process that acts, and `peer` the other end of
// its message. 'prepare' is a message that it sent, and 'got prepare' one that it received. A vote is a proposal that an
// acceptor has accepted, and a report is the vote that a promise carries.
import { list, needsHistory, type Rule, same, show } from '#harness';
import type { Message } from '../single-value-paxos.ts';
import { isLowestBallot, request } from './cluster.ts';
import {
  highest,
  isAbove,
  isMajority,
  isSame,
  learnedIn,
  type PaxosHistory,
  peersOf,
  reportIn,
  type Signed,
  type State,
  votesKnownTo,
  winning,
} from './state.ts';
import {
  hiddenVote,
  ignoredReport,
  ballotName,
  notChosen,
  proposed,
  tally,
  proposalInWords,
  tooFewPromises,
  twoValues,
} from './wording.ts';

export type Invariant = Rule<Message, State>;

export const ofAcceptors = {
  /** An acceptor neither promises nor accepts a ballot below its promise. */
  keepsPromises(answer, { state }, next) {
    // It may say again what it has accepted before.
    if (answer.type !== 'promise' && (answer.type !== 'accepted' || next === state)) return;
    const { type, by, ballot } = answer;
    const promise = state.promises.find((each) => each.by === by);
    if (!promise || !isAbove(promise, answer)) return;
    const did =
      type === 'promise'
        ? `promised ballot ${ballotName(ballot)}`
        : `accepted ${proposalInWords(answer)}`;
    const sentence = `${by} ${did}, although it had promised the higher ballot ${ballotName(promise.ballot)}.`;
    return [`${sentence} It must ignore everything below its promise.`, promise];
  },

  /** A promise reports the highest proposal below its ballot that the acceptor has accepted. */
  reportsHighestVote(promise, history) {
    if (promise.type !== 'promise') return;
    const vote = history.state.votes.findLast(
      (each) => each.by === promise.by && isAbove(promise, each),
    );
    const report = reportIn(promise);
    if (vote && (!report || isAbove(vote, report))) return hiddenVote(promise, vote, history);
  },

  /** An acceptor only accepts and reports what a proposer has proposed. */
  inventsNoVote(answer, { state }) {
    if (answer.type !== 'promise' && answer.type !== 'accepted') return;
    const vote = answer.type === 'promise' ? reportIn(answer) : answer;
    if (!vote || state.proposals.some((each) => isSame(each, vote))) return;
    const said = answer.type === 'promise' ? 'reported' : 'said that it accepted';
    const sentence = `${answer.by} ${said} ${proposalInWords(vote)}, but nobody proposed that.`;
    const last = state.votes.findLast(({ by }) => by === answer.by);
    return last ? [`${sentence} It had accepted ${proposalInWords(last)}.`, last] : [sentence];
  },
} satisfies Record<string, Invariant>;

export const ofProposers = {
  /** A ballot has one proposer and one value. */
  oneValuePerBallot(proposal, { state }, next) {
    if (proposal.type !== 'accept' || next === state) return;
    const { by, ballot, value } = proposal;
    const other = state.proposals.find((each) => same(each.ballot, ballot));
    if (!other) return;
    const sentence =
      other.by === by
        ? `${by} proposed two values in ballot ${ballotName(ballot)}: ${show(other.value)} and ${show(value)}. A ballot carries only one value.`
        : `${other.by} and ${by} both proposed a value in ballot ${ballotName(ballot)}. Every ballot belongs to only one proposer.`;
    return [sentence, other];
  },

  /**
   * A proposer only proposes once promises from a majority have arrived. In the lowest of all ballots it needn't ask for
   * any, because they could report nothing.
   */
  waitsForMajority: needsHistory<Invariant>(function waitsForMajority(proposal, history, next) {
    if (proposal.type !== 'accept' || next === history.state) return;
    const { by, ballot } = proposal;
    if (isLowestBallot(ballot) && !history.last('prepare', { by, ballot })) return;
    const heard = history.all('got promise', { by, ballot });
    if (!isMajority(peersOf(heard).length, history)) return tooFewPromises(proposal, history);
  }),
} satisfies Record<string, Invariant>;

/** These judge a proposer by what it has heard, so a guess counts even where it happens to do no harm. */
export const ofKnowledge = {
  /** Without a report, a value can only come from a client. */
  validity(proposal, history, next) {
    if (proposal.type !== 'accept' || next === history.state) return;
    const isReported = votesKnownTo(proposal.by, history).some(
      ({ value }) => value === proposal.value,
    );
    return isReported ? undefined : invariants.validity(proposal, history, next);
  },

  /** A proposer takes the value of the highest report, or of any proposal above that which it has heard of. */
  picksHighestReport(proposal, history, next) {
    if (proposal.type !== 'accept' || next === history.state) return;
    const { by, ballot, value } = proposal;
    const top = highest(
      history.all('got promise', { by, ballot }).flatMap((each) => reportIn(each) ?? []),
    );
    if (top ? top.value === value : history.last('call', { by, label: request(value).label }))
      return;
    const known = [...votesKnownTo(by, history), ...history.all('accept', { by })];
    if (known.some((each) => each.value === value && !(top && isAbove(top, each)))) return;
    return ignoredReport(proposal, top, history);
  },

  /** A proposer only learns a value if it has heard of a majority of votes in one ballot. */
  learnsFromMajority(note, history) {
    if (note.type !== 'note' || learnedIn(note) === undefined) return;
    const votes = votesKnownTo(note.by, history).filter(({ value }) => value === learnedIn(note));
    if (winning(votes, history).length > 0) return;
    const but = `${note.by} ${note.text}, but`;
    if (votes.length === 0) return [`${but} no acceptor had told it of that value.`];
    const told = list(votes.map(({ by, ballot }) => `${by} in ballot ${ballotName(ballot)}`));
    return [
      `${but} it knew of no majority of the ${history.members.length} acceptors in one ballot. It only knew of votes by ${told}.`,
    ];
  },
} satisfies Record<string, Invariant>;

/** The invariants of a whole cluster. */
export const invariants = {
  ...ofAcceptors,
  ...ofProposers,

  /** Each proposal keeps P2c (see `againstP2c`): when it's sent, and whenever an acceptor accepts a lower one later. */
  p2c(fact, history, next) {
    if (next === history.state) return;
    if (fact.type === 'accept') {
      const unsafe = againstP2c(fact, history, next);
      if (!unsafe) return;
      const { safe, votes } = unsafe;
      const reports = history
        .all('got promise', { by: fact.by, ballot: fact.ballot })
        .filter(reportIn);
      const sentence = `${proposed(fact)}, but only ${safe} was safe. By then, ${tally(votes)}.`;
      return [sentence, ...votes, ...reports];
    }
    // The vote that this fact has added, if any.
    const vote = next.votes.find((each, i) => each !== history.state.votes[i]);
    if (!vote) return;
    for (const proposal of next.proposals) {
      const unsafe = isAbove(proposal, vote) && againstP2c(proposal, history, next);
      if (!unsafe) continue;
      const sentence = `${vote.by} accepted ${proposalInWords(vote)}, although ${proposal.by} had already proposed ${proposalInWords(proposal)}. Now only ${unsafe.safe} is safe: ${tally(unsafe.votes, 'accepted')}.`;
      return [sentence, ...unsafe.votes, proposal];
    }
  },

  /** Only a value that a client has asked for is proposed. */
  validity(proposal, { state }, next) {
    if (proposal.type !== 'accept' || next === state) return;
    if (state.wanted.includes(request(proposal.value).label)) return;
    return [`${proposed(proposal)}, but no client asked for ${show(proposal.value)}.`];
  },

  /** A learned value has a majority of votes in one ballot. */
  learnedIsChosen(note, history) {
    if (note.type !== 'note' || learnedIn(note) === undefined) return;
    const votes = history.state.votes.filter(({ value }) => same(value, learnedIn(note)));
    if (winning(votes, history).length === 0) return notChosen(note, votes, history);
  },

  /** All proposals that a majority has accepted have the same value. */
  agreement(_, history, { votes }) {
    // Most facts add no vote, and most runs have votes for only one value.
    if (votes === history.state.votes) return;
    if (votes.every(({ value }) => value === votes[0]?.value)) return;
    const chosen = winning(votes, history);
    if (chosen.some(({ value }) => !same(value, chosen[0]?.value)))
      return twoValues(chosen, history);
  },
} satisfies Record<string, Invariant>;

/**
 * P2c of a proposal (n, v): there is a majority S of acceptors such that either none in S has accepted anything below
 * n, or v is the value of the highest proposal below n that S has accepted. If not, this says what would be safe.
 */
function againstP2c(proposal: Signed, history: PaxosHistory, state: State) {
  const votes = history.members
    .map((id) => state.votes.findLast((vote) => vote.by === id && isAbove(proposal, vote)))
    .filter((vote) => vote !== undefined);
  const withoutVote = history.members.length - votes.length;
  if (isMajority(withoutVote, history)) return undefined;
  // The votes that are the highest of some majority.
  const safe = votes.filter((top) =>
    isMajority(withoutVote + votes.filter((each) => !isAbove(each, top)).length, history),
  );
  // The paper lets an acceptor accept what it hasn't promised, and then promise something lower. That
  // promise reports a proposal from above, whose value is as safe as one from below.
  const above = state.proposals.filter((each) => isAbove(each, proposal));
  if ([...safe, ...above].some(({ value }) => same(value, proposal.value))) return undefined;
  return { votes, safe: [...new Set(safe.map(({ value }) => show(value)))].join(' or ') };
}
