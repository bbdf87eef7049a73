// How diagrams word messages (`says`) and timers (`timeouts`), and what they show of a server's state (`stands`).
import { show, type Formatter } from '#harness';
import { raftLog, raftRole } from '../../shared/formatters.ts';
import type { AnyMessage, Logged } from './messages.ts';
import { TIMERS } from './server.ts';

const TIMEOUTS: Readonly<Record<string, string>> = {
  [TIMERS.election]: 'campaigns',
  [TIMERS.heartbeat]: 'a heartbeat is due',
  [TIMERS.apply]: 'gets round to applying',
  refused: 'tries again',
  silence: 'tries the next server',
};

export const formatter: Formatter<AnyMessage> = {
  says: {
    Read: ({ id }) => `read ${id}`,
    Value: ({ id, value }) => `read ${id}: ${show(value)}`,
    Write: ({ value }) => `write ${show(value)}`,
    Done: () => 'done',
    Refused: ({ leaderId }) => `refused, ask ${leaderId ?? 'another server'}`,
    Confirm: ({ term, round }) => `do I still lead term ${term}? Round ${round}`,
    ConfirmReply: ({ term, round, yes }) =>
      `${yes ? 'yes' : 'no'} to round ${round}, in term ${term}`,
    RequestVote: ({ term }) => `vote in term ${term}?`,
    RequestVoteReply: ({ term, voteGranted }) =>
      `${voteGranted ? 'my' : 'no'} vote in term ${term}`,
    AppendEntries: ({ term, prevIndex, entries, leaderCommit }) => {
      const what = entries.map(({ value }) => (value === null ? 'empty' : show(value))).join(', ');
      const committed = leaderCommit === 0 ? '' : `, ${leaderCommit} committed`;
      return `term ${term}, after entry ${prevIndex}: ${what || 'nothing new'}${committed}`;
    },
    AppendEntriesReply: ({ term, success, matchIndex }) =>
      `term ${term}: ${success ? 'same up to' : 'go back to'} ${matchIndex}`,
  },
  timeouts: (timer) => TIMEOUTS[timer.startsWith(TIMERS.apply) ? TIMERS.apply : timer],
  stands(seen) {
    const role = raftRole(seen);
    const { lastApplied, value } = seen.fields;
    const has = raftLog(seen, (entry: Logged) => entry.value ?? 'empty');
    return role && { ...role, also: `value ${show(value)}, ${lastApplied} applied`, has };
  },
  legend: 'Each entry has its term, and ✓ means committed.',
};
