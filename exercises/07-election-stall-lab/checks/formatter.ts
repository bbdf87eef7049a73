// How diagrams show the election's messages, and each server's role, vote and leader.
import type { Formatter } from '#harness';
import { raftVoter, VOTES } from '../../shared/formatters.ts';
import type { Message, PreVote, RequestVote } from '../election-stall-lab.ts';

/** `log 3/2`: the candidate's last entry has index 3 and term 2. */
const log = ({ lastLogIndex, lastLogTerm }: RequestVote | PreVote) =>
  `log ${lastLogIndex === 0 ? 'empty' : `${lastLogIndex}/${lastLogTerm}`}`;

/** The labels are short, because four servers have to fit into 80 columns. */
export const election: Formatter<Message> = {
  says: {
    RequestVote: (request) =>
      `${request.isTransfer ? 'sent to win' : 'vote in'} ${request.term}? ${log(request)}`,
    RequestVoteReply: ({ term, voteGranted }) => `${voteGranted ? 'yes' : 'no'}, in ${term}`,
    PreVote: (question) => `do I win ${question.nextTerm}? ${log(question)}`,
    PreVoteReply: ({ term, nextTerm, voteGranted }) =>
      `${voteGranted ? 'yes' : 'no'} to ${nextTerm}, I'm in ${term}`,
    AppendEntries: ({ term }) => `I lead ${term}`,
    AppendEntriesReply: ({ term }) => `fine, in ${term}`,
    TimeoutNow: ({ term }) => `take over from ${term}`,
  },
  // A server's state: its role and vote, and when it last heard a leader.
  stands(seen) {
    const [voter, { leaderHeardAt }] = [raftVoter(seen), seen.fields];
    const heard = leaderHeardAt === undefined ? '' : `, heard a leader at ${leaderHeardAt}`;
    return voter && { ...voter, also: voter.also + heard };
  },
  legend: VOTES,
};
