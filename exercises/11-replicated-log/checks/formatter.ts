// How diagrams word Raft's messages (`says`), and what they show of a server's state (`stands`).
import type { Formatter } from '#harness';
import { raftLog, raftRole } from '../../shared/formatters.ts';
import type { Entry, Message } from '../replicated-log.ts';
import { showCommand, showEntries } from './wording.ts';

export const replicatedLog: Formatter<Message> = {
  says: {
    Write: ({ command }) => `write ${showCommand(command)}`,
    WriteReply: ({ outcome, leaderId }) =>
      outcome === 'not leader' ? `ask ${leaderId ?? 'somebody else'}` : outcome,
    AppendEntries: ({ prevLogIndex, prevLogTerm, entries, leaderCommit }) => {
      const place =
        prevLogIndex === 0
          ? 'from the start'
          : `after entry ${prevLogIndex} of term ${prevLogTerm}`;
      const committed = leaderCommit === 0 ? '' : `, ${leaderCommit} committed`;
      return `append ${place}: ${showEntries(entries) || 'nothing new'}${committed}`;
    },
    AppendEntriesReply: ({ success, matchIndex }) =>
      success ? `yes, same up to ${matchIndex}` : `no, go back to ${matchIndex}`,
    RequestVote: ({ term, lastLogIndex, lastLogTerm }) =>
      `vote in term ${term}? My last entry: ${lastLogIndex} of term ${lastLogTerm}`,
    RequestVoteReply: ({ term, voteGranted }) => `${voteGranted ? 'yes' : 'no'}, in term ${term}`,
  },
  stands(seen) {
    const role = raftRole(seen);
    const { log = [], commitIndex = 0, lastApplied = commitIndex, votedFor } = seen.fields;
    // An entry reads `4x`, as in messages and tables, so its term needs no small print.
    const has = raftLog(seen, (entry: Entry) => showEntries([entry])).map((token) => ({
      ...token,
      small: '',
    }));
    // The entries show what's committed, so the two indexes are only named where they differ from that.
    const remarks = [
      votedFor && `voted for ${votedFor}`,
      commitIndex > log.length && `${commitIndex} committed`,
      lastApplied !== commitIndex && `${lastApplied} applied`,
    ];
    return role && { ...role, also: remarks.filter(Boolean).join(', '), has };
  },
  legend: 'entries. 4x is x of term 4. ✓ committed',
};
