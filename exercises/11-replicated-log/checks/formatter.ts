// How diagrams word Raft's messages (`says`), and what they show of a server's state (`stands`) and saved log (`overview`).
import type { Formatter, TraceEvent } from '#harness';
import { diskAfter, heldFields, isElection, type Seen } from '../../shared/process-views.ts';
import { RAFT_SAVED, raftLog, raftRole, raftTally } from '../../shared/raft-views.ts';
import type { Entry, Message } from '../replicated-log.ts';
import { showCommand, showEntries, showLog } from './wording.ts';

export const replicatedLog: Formatter<Message> = {
  says: {
    Write: ({ command }) => `write ${showCommand(command)}`,
    WriteReply: ({ outcome, leaderId }) =>
      outcome === 'not leader' ? `ask ${leaderId ?? 'somebody else'}` : outcome,
    AppendEntries: (message) => {
      const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
      const place =
        prevLogIndex === 0
          ? 'from the start'
          : `after entry ${prevLogIndex} of term ${prevLogTerm}`;
      const committed = leaderCommit === 0 ? '' : `, ${leaderCommit} committed`;
      // This comes first, because a diagram may cut off the end of a label.
      const origin = 'rewrittenByTest' in message ? '(rewritten by the test) ' : '';
      return `${origin}append ${place}: ${showEntries(entries) || 'nothing new'}${committed}`;
    },
    AppendEntriesReply: ({ success, matchIndex }) =>
      success ? `yes, same up to ${matchIndex}` : `no, go back to ${matchIndex}`,
    RequestVote: ({ term, lastLogIndex, lastLogTerm }) =>
      `vote in term ${term}? My last entry: ${lastLogIndex} of term ${lastLogTerm}`,
    RequestVoteReply: ({ term, voteGranted }) => `${voteGranted ? 'yes' : 'no'}, in term ${term}`,
  },
  importance(event, got) {
    if (isElection(event) || got?.type === 'Write') return 'milestone';
    if (event.kind === 'timeout' && event.timer === 'heartbeat') return 'chatter';
    return got?.type === 'AppendEntries' && got.entries.length === 0 ? 'chatter' : undefined;
  },
  stands(seen) {
    const { sent, got, to, isDown } = seen;
    if (sent?.type === 'Write')
      return { is: `waits for ${to} to write ${showCommand(sent.command)}` };
    if (got?.type === 'WriteReply') return { is: `was told: ${got.outcome}` };
    const fields = isDown ? savedFields(seen) : seen.fields;
    const { log = [], commitIndex = 0, lastApplied = commitIndex, votedFor, currentTerm } = fields;
    const role = isDown ? { is: `in term ${currentTerm}` } : raftRole(seen);
    // An entry reads `4x`, as in messages and tables, so its term needs no small print.
    const has = raftLog({ ...seen, fields }, (entry: Entry) => showEntries([entry])).map(
      (token) => ({
        ...token,
        small: '',
      }),
    );
    // The entries show what's committed, so the two indexes are only named where they differ from that.
    const remarks = [
      raftTally(seen) || (votedFor && `voted for ${votedFor}`),
      commitIndex > log.length && `${commitIndex} committed`,
      lastApplied !== commitIndex && `${lastApplied} applied`,
    ];
    return role && { ...role, also: remarks.filter(Boolean).join(', '), has };
  },
  overview: { title: 'Saved logs by then:', line: showSavedLog },
  legend: '4x is the command x from term 4, and ✓ means committed.',
};

/** The term, the vote and the log of a crashed server. */
function savedFields(seen: Seen<Message>): Seen<Message>['fields'] {
  const { currentTerm, votedFor } = heldFields(seen, RAFT_SAVED);
  return { currentTerm, votedFor, log: parseLog(seen.disk?.get('log')) } as never;
}

/** `[1a 4x]`, as in the failure messages. Undefined for a client. */
function showSavedLog(events: readonly TraceEvent[]): string | undefined {
  const { log } = diskAfter(events);
  return log === undefined ? undefined : showLog(parseLog(log));
}

/** On a server's disk, each entry is a line such as `4 x`. */
function parseLog(saved: unknown): readonly Entry[] {
  const lines = String(saved ?? '').matchAll(/(\d+) (.*)\n/g);
  return [...lines].map(([, term, command = '']) => ({ term: Number(term), command }));
}
