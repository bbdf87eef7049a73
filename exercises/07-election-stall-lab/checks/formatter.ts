// How diagrams show the election's messages, and each server's role, vote and leader.
import type { Formatter } from '#harness';
import {
  FORMER_ELECTION_LABELS,
  formerLogEnd,
  ELECTION_LABELS,
  withLogEnd,
} from '../../shared/election/labels.ts';
import { isElection, playedByTest } from '../../shared/process-views.ts';
import { raftCurrentVote } from '../../shared/raft-views.ts';
import type { Message } from '../election-stall-lab.ts';

export const election: Formatter<Message> = {
  says: {
    ...ELECTION_LABELS,
    RequestVote: (request) =>
      request.isTransfer
        ? withLogEnd(`sent to win ${request.term}?`, request)
        : ELECTION_LABELS.RequestVote(request),
    PreVote: (question) => withLogEnd(`do I win term ${question.nextTerm}?`, question),
    PreVoteReply: ({ term, nextTerm, voteGranted }) =>
      `${voteGranted ? 'yes' : 'no'} to term ${nextTerm}, I'm in ${term}`,
    TimeoutNow: ({ term }) => `take over from ${term}`,
  },
  formerlySaid: {
    ...FORMER_ELECTION_LABELS,
    RequestVote: (request) =>
      `${request.isTransfer ? 'sent to win' : 'vote in'} ${request.term}? ${formerLogEnd(request)}`,
    PreVote: (question) => `do I win ${question.nextTerm}? ${formerLogEnd(question)}`,
    PreVoteReply: ({ term, nextTerm, voteGranted }) =>
      `${voteGranted ? 'yes' : 'no'} to ${nextTerm}, I'm in ${term}`,
  },
  importance: (event) => (isElection(event) ? 'milestone' : undefined),
  // A server's state: its role and vote, and when it last heard a leader.
  stands(seen) {
    if (seen.process === 'operator') return playedByTest(seen, 'a person');
    const [voter, { leaderHeardAt }] = [raftCurrentVote(seen), seen.fields];
    const heard = Number.isFinite(leaderHeardAt) && `heard a leader at ${leaderHeardAt} ms`;
    return voter && { ...voter, also: [voter.also, heard].filter(Boolean).join(', ') };
  },
};
