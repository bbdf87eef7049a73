// The facts that a sentence adds when a row of a table didn't come out as drawn.
import { list, type ProcessId } from '#harness';
import { newsFor } from '../../shared/wording.ts';
import type { ElectionPost } from '../../shared/election/protocol.ts';
import { monitorOf, sentByServer } from '../../shared/election/tables.ts';
import type { RaftRun } from './cluster.ts';

/** The type of each reply, by the game's word for it. */
export const REPLY_TYPES = {
  'pre-vote': 'PreVoteReply',
  vote: 'RequestVoteReply',
  answer: 'AppendEntriesReply',
} as const;

/** What decides a server's answer to a candidate: its leader, its vote in that term, and the logs. */
export function describeVoter(
  run: RaftRun,
  id: ProcessId,
  candidate: ProcessId,
  term: number,
): string {
  const server = monitorOf(run, id);
  const { whom } = server.votes.get(term) ?? {};
  const vote = whom ? ` It had voted for ${whom === id ? 'itself' : whom} in term ${term}.` : '';
  const asks =
    server.role === 'pre-candidate'
      ? ` It had asked for pre-votes for term ${server.term + 1}.`
      : '';
  const { why } = server.leaderAt(run.nowMs);
  return `It was in term ${server.term}, ${server.bothLogs(candidate)}, and ${why}.${vote}${asks}`;
}

/** The yeses since a server last asked, and what else it has heard. */
export function describeVotes(run: RaftRun, id: ProcessId, kind: 'vote' | 'pre-vote'): string {
  const asked = sentByServer(run, id, kind === 'vote' ? 'RequestVote' : 'PreVote').at(-1);
  if (asked === undefined) return `It had never asked for ${kind}s.`;
  const server = monitorOf(run, id);
  const term = asked.message.nextTerm ?? asked.message.term ?? 0;
  const voters = [id, ...(kind === 'vote' ? server.votersIn(term) : server.preVoters)];
  const had = `Since it last asked, it had ${voters.length} of ${run.context.monitors.size} ${kind}s for term ${term}, from ${list(voters)}.`;
  if (server.term > term) return `${had} It had joined term ${server.term}.`;
  if (sentByServer(run, id, 'AppendEntries', asked.index).length > 0) return had;
  const news = newsFor(id, run.trace.events.slice(asked.index)).filter(
    (each) => !each.includes(REPLY_TYPES[kind]),
  );
  return news.length === 0 ? had : `${had} Meanwhile, ${list(news)}.`;
}

/** When a leader won, and who has answered it since. */
export function describeSupport(run: RaftRun, id: ProcessId, term: number): string {
  const won = sentByServer(run, id, 'AppendEntries').find(({ message }) => message.term === term);
  const got = (run.trace.all('deliver') as readonly ElectionPost[]).filter(
    ({ process, index, message }) =>
      process === id && index > (won?.index ?? 0) && message.type === REPLY_TYPES.answer,
  );
  const last = new Map(
    got.filter(({ message }) => message.term === term).map(({ from, at }) => [from, at]),
  );
  const times = [...last].map(([from, at]) => `${from} at ${at} ms`);
  const who =
    times.length === 0
      ? 'no server had answered in that term'
      : `was last answered by ${list(times)}`;
  const old = got.some(({ message }) => (message.term ?? 0) < term)
    ? ' An answer from an earlier term had arrived.'
    : '';
  const later =
    monitorOf(run, id).term > term ? ` It had joined term ${monitorOf(run, id).term}.` : '';
  return `It won at ${won?.at} ms, and ${who}.${old}${later}`;
}
