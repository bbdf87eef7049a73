// How diagrams word messages (`says`), and what they show of a server's state (`stands`) and saved log (`overview`).
import type { TraceEvent, Formatter } from '#harness';
import { isElection } from '../../shared/process-views.ts';
import { raftLog, raftRole } from '../../shared/raft-views.ts';
import type { Entry, Message } from '../membership-change.ts';
import { type Log, membersIn, showSet } from './cluster.ts';

/** `{123}` for the members s1, s2 and s3. */
function showEntry({ members, value }: Entry): string {
  return members ? `{${members.toSorted().join('').replaceAll('s', '')}}` : (value ?? 'no-op');
}

/** `1:{123} 2:no-op 2:{12}  latest {s1 s2}`, by what a server has last saved. */
function showServer(events: readonly TraceEvent[]): string | undefined {
  const saved = events.findLast((event) => event.kind === 'write' && event.key === 'saved');
  if (saved?.kind !== 'write') return undefined;
  const { log } = saved.value as { log: Log };
  const entries = log.map((entry) => `${entry.term}:${showEntry(entry)}`);
  const earlier = log.length > MAX_ENTRIES ? [`(${log.length - MAX_ENTRIES} more)`] : [];
  return `${[...earlier, ...entries.slice(-MAX_ENTRIES)].join(' ')}  latest ${showSet(membersIn(log))}`;
}

/** About as many as fit on a line. */
const MAX_ENTRIES = 6;

export const changingCluster: Formatter<Message> = {
  says: {
    RequestVote: ({ term }) => `vote in term ${term}?`,
    Vote: () => 'yes',
    Append: ({ log }) => {
      const { members, value = 'no-op' } = log.at(-1) as Entry;
      return `log up to ${log.length}: ${members ? showSet(members) : value}`;
    },
    Appended: ({ term, length }) => (length === 0 ? `no, it's term ${term}` : `I have ${length}`),
  },
  timeouts: (timer) => ({ election: 'times out', heartbeat: 'sends again' })[timer],
  importance(event) {
    const changesMembers = event.kind === 'note' && event.text.startsWith('uses ');
    if (isElection(event) || changesMembers) return 'milestone';
    return event.kind === 'timeout' && event.timer === 'heartbeat' ? 'chatter' : undefined;
  },
  stands(seen) {
    const role = raftRole(seen);
    const members = membersIn(seen.fields.log ?? []);
    const also = `${members.length} ${members.length === 1 ? 'member' : 'members'}: ${showSet(members)}`;
    return role && { ...role, also, has: raftLog(seen, showEntry) };
  },
  overview: {
    title: 'The logs by then, as term:entry. {12} is short for {s1 s2}.',
    line: showServer,
  },
  legend: 'Each entry has its term, and ✓ means committed. {123} is the cluster s1, s2, s3.',
};
