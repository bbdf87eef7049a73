// How diagrams show the election's messages, and each server's role and vote.
import type { Formatter } from '#harness';
import { raftVoter, VOTES } from '../../shared/formatters.ts';
import type { Message } from '../raft-leader-election.ts';

/** The labels are short, because four servers have to fit into 80 columns. */
export const election: Formatter<Message> = {
  says: {
    // `log 3/2`: the candidate's last entry has index 3 and term 2.
    RequestVote: ({ term, lastLogIndex, lastLogTerm }) =>
      `vote in ${term}? log ${lastLogIndex === 0 ? 'empty' : `${lastLogIndex}/${lastLogTerm}`}`,
    RequestVoteReply: ({ term, voteGranted }) => `${voteGranted ? 'yes' : 'no'}, in ${term}`,
    AppendEntries: ({ term }) => `I lead ${term}`,
    AppendEntriesReply: ({ term }) => `fine, in ${term}`,
  },
  stands: raftVoter,
  legend: VOTES,
};
