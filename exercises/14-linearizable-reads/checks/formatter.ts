// How diagrams word messages (`says`) and timers (`timeouts`), and what they show of each process (`stands`).
import { show, type Formatter } from '#harness';
import {
  beginsWrite,
  isElection,
  type ProcessView,
  type Seen,
} from '../../shared/process-views.ts';
import { raftLog, raftRole } from '../../shared/raft-views.ts';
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
  importance(event, got) {
    if (isElection(event) || beginsWrite(event)) return 'milestone';
    if (event.kind === 'timeout' && event.timer === TIMERS.heartbeat) return 'chatter';
    return got?.type === 'AppendEntries' && got.entries.length === 0 ? 'chatter' : undefined;
  },
  stands(seen) {
    const role = raftRole(seen);
    if (role === undefined) return clientOf(seen);
    const has = raftLog(seen, (entry: Logged) => entry.value ?? 'empty');
    return { ...role, also: describeValue(seen), has };
  },
  legend: 'Each entry has its term, and ✓ means committed.',
};

/** A write is done once it's committed. Until the server has applied it, too, the old value mustn't look current. */
function describeValue({ fields }: Seen<AnyMessage>): string {
  const { log = [], commitIndex, lastApplied, value } = fields;
  const unapplied: readonly Logged[] = log.slice(lastApplied, commitIndex);
  const newest = unapplied.findLast((entry) => entry.value !== null);
  return newest
    ? `${show(newest.value)} committed, ${show(value)} applied`
    : `value ${show(value)}, ${lastApplied} applied`;
}

/** A client's request or its result. A read stands above the client's last write, so that a stale value stands out. */
function clientOf({ noted, before }: Seen<AnyMessage>): ProcessView | undefined {
  const begun = noted['invoked'] as { op: string; value?: string } | undefined;
  if (begun?.op === 'write') return { is: `writes ${show(begun.value)}` };
  if (begun)
    return {
      ...before,
      is: 'reads',
      ...(before.is.startsWith('wrote') && { also: before.is.replace('wrote', 'after writing') }),
    };
  if ('gaveUp' in noted) return { is: 'gives up' };
  if (!('responded' in noted)) return undefined;
  if ('value' in noted) return { ...before, is: `gets ${show(noted['value'])}` };
  return { is: before.is.replace('writes', 'wrote') };
}
