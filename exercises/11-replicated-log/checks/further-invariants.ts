// The invariants that the test file only names, because they mostly allow for other designs, or repeat exercise 06. Each
// function gets what a server does now, the history before that, and the state after it. For a violation, it returns a
// sentence, and the earlier facts that show it. In a fact, `by` is the process that acts and `peer` the other end of its
// message. `got X` is the arrival of an X. state.ts describes the state.
import { GRACE_MS } from '#harness';
import { when } from '../../shared/wording.ts';
import { findDoubleVote, voteOf } from '../../shared/election-invariants.ts';
import { voteIn } from '../../shared/election/facts.ts';
import {
  firstRemoved,
  isSameEntry,
  type Log,
  noted,
  type RaftFact,
  type RaftHistory,
  type RaftRule,
  requestBehindRemoval,
  sharedPrefixLength,
} from './state.ts';
import { showEntryAt, showLog } from './wording.ts';
import { wasDeferred } from './writes.ts';

/** The vote that a server grants with this fact, or gives to itself by asking for votes. */
const voteCastIn = (fact: RaftFact) =>
  fact.type === 'RequestVote' || fact.type === 'RequestVoteReply' ? voteIn(fact) : undefined;

/** A server has one vote in a term, even if it restarts. */
export const oneVotePerTerm: RaftRule = (fact, history, _next, trace) => {
  const vote = voteCastIn(fact);
  if (!vote) return;
  const { by, term } = vote;
  const earlier =
    history.last('RequestVote', { by, term }) ??
    history.last('RequestVoteReply', { by, term, voteGranted: true });
  return earlier && findDoubleVote(vote, { [voteOf(by, term)]: voteIn(earlier)! }, trace);
};

/** A restart doesn't take a server back to an earlier term, in which it would vote or follow a replaced leader. */
export const termSurvivesCrash: RaftRule = (fact, history, { maxTerms }) => {
  const isYes = fact.type === 'AppendEntriesReply' && fact.success;
  const term = isYes ? fact.term : voteCastIn(fact)?.term;
  const { by, peer } = fact;
  if (term === undefined || term >= maxTerms[by]!) return;
  // A term that it had only heard of doesn't count, because the crash may have come before it could save that.
  const crashIndex = history.last('crash', { by })?.index ?? -1;
  const later = (['RequestVote', 'RequestVoteReply', 'AppendEntriesReply'] as const)
    .flatMap((type) => history.all(type, { by }))
    .findLast((sent) => sent.index < crashIndex && sent.term > term);
  if (!later) return;
  const did = fact.type === 'RequestVote' ? 'asked for votes' : `said yes to ${peer}`;
  return [
    `${by} went back to term ${term} and ${did}${when(fact)}, although it had already sent a message of term ${later.term}.`,
    later,
  ];
};

/** A follower may have confirmed whatever it shares with its leader. So it keeps that, even for a moment. */
export const removesOnlyConflicts: RaftRule = (fact, history, next) => {
  const { logs, leads, maxTerms } = history.state;
  const index = firstRemoved(fact, history.state, next);
  if (!index) return;
  const { by } = fact;
  const what = `${by} had ${showEntryAt(index, logs[by])}, and removed it from its log${when(fact)}`;
  const request = requestBehindRemoval(fact, index, history, next);
  if (!request) return;
  const { peer, term } = request;
  if (leads[peer] === term && sharedPrefixLength(logs[by]!, logs[peer]!) >= index)
    return [`${what}, although ${peer} leads, and has the same one. It may be committed.`];
  // A late save may still follow an earlier leader, but not once the follower has confirmed the entry to a later one.
  const yes = history
    .all('AppendEntriesReply', { by, success: true, term: maxTerms[by]! })
    .findLast(({ matchIndex }) => matchIndex >= index);
  if (!yes || yes.term <= term) return;
  return [
    `${what}, for ${peer}'s message from term ${term}. But it had confirmed that entry to ${yes.peer} in term ${yes.term}, so it may be committed.`,
    request,
    yes,
  ];
};

/** The terms in a log never go down, because an election only looks at the term of a log's last entry. */
export const termsOnlyRise: RaftRule = (fact, { state }, { logs }) => {
  const { by } = fact;
  if (logs === state.logs) return;
  const log = logs[by]!;
  const index = 1 + log.findIndex(({ term }, i) => i > 0 && term < log[i - 1]!.term);
  if (!index) return;
  return [
    `${by} saved ${showEntryAt(index, log)}${when(fact)}, behind an entry of a later term. Its log is ${showLog(log)}, so it looks older than it is, and ${by} may vote for a server that lacks committed entries.`,
  ];
};

/**
 * A yes that had to wait still answers a request of its own term. Only the term tells a leader that a yes is about the log
 * that it has now. A yes that comes at once is left to the rule `refusesOldTerms`.
 */
export const lateYesKeepsItsTerm: RaftRule = (reply, history) => {
  if (reply.type !== 'AppendEntriesReply' || !reply.success) return;
  const { by, peer, term } = reply;
  if (history.causeOf(reply, 'got AppendEntries')) return;
  const request = history.last('got AppendEntries', { by, peer });
  if (!request || history.last('got AppendEntries', { by, peer, term })) return;
  return [
    `${by} said yes in term ${term}${when(reply)}, but to ${peer}'s message from term ${request.term}. If ${peer} leads again by now, it takes that for a yes to its new entries.`,
    request,
  ];
};

type GotWrite = RaftFact<'got Write'>;

/** 'done' means that the entry for this write is applied, and 'not leader' that there's none. */
export const answersAreTrue: RaftRule = (reply, history, { logs, committed, applied }) => {
  if (reply.type !== 'WriteReply' || reply.outcome === 'unknown') return;
  const { by, peer, id, outcome } = reply;
  const write = history.last('got Write', { id, by, peer });
  if (!write) return [`${by} answered ${peer}'s write number ${id}, which it never got.`];
  /** Whether a log has an entry that the server may have added for the write, in the term that it led from this fact on. */
  const hasEntrySince = (fact: RaftFact, log: Log, upTo = log.length) => {
    const before = history.stateBefore(fact);
    const entry = { term: noted(fact).leads ?? before.leads[by]!, command: write.command };
    return log.slice(before.logs[by]!.length, upTo).some((each) => isSameEntry(each, entry));
  };
  const isAppliedSince = (fact: RaftFact) => hasEntrySince(fact, committed, applied[by]);
  const isApplied = (copy: GotWrite) =>
    isAppliedSince(copy) || winsWhileQueued(copy, history).some(isAppliedSince);
  const copies = () => history.all('got Write', { id, by, peer });
  if (outcome === 'done' && !isApplied(write) && !copies().some(isApplied))
    return [
      `${by} told ${peer}${when(reply)} that '${write.command}' is done, but hadn't applied it.`,
      write,
    ];
  if (outcome !== 'not leader' || !hasEntrySince(write, logs[by]!)) return;
  // An answer that was held back may be for an earlier copy of the write, which came before the server's election.
  const cameEarly = (copy: GotWrite) =>
    copy.at >= reply.at - GRACE_MS && !history.stateBefore(copy).leads[by];
  if (history.causeOf(reply, 'timeout') && copies().some((it) => it !== write && cameEarly(it)))
    return;
  if (wasDeferred(write, history) && areForEarlierWrites(write, logs[by]!, history)) return;
  return [
    `${by} took '${write.command}' into its log in term ${history.stateBefore(write).leads[by]}, but told ${peer}${when(reply)} that it doesn't lead. So the client writes it again, and the log may have it twice.`,
    write,
  ];
};

/** The elections that a server has won since a write that it may have queued. It may add the write in any of those terms. */
function winsWhileQueued(write: GotWrite, history: RaftHistory): readonly RaftFact[] {
  if (!wasDeferred(write, history)) return [];
  const notes = history.since(write).all('note', { by: write.by });
  return notes.filter((note) => noted(note).leads);
}

/** Whether the writes that were ahead of this one in a queue can account for all entries with its command and term. */
function areForEarlierWrites(write: GotWrite, log: Log, history: RaftHistory): boolean {
  const { by, command, index } = write;
  const term = history.stateBefore(write).leads[by]!;
  const earlier = history
    .all('got Write', { by, command })
    .filter(
      (each) => each.index < index && [0, term].includes(history.stateBefore(each).leads[by]!),
    );
  return log.filter((entry) => isSameEntry(entry, { term, command })).length <= earlier.length;
}
