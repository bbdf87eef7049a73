// The two rows that only the game has (`npm run catch 11`). Each is one heartbeat, so that players see followers learn of
// a commit later. A cell predicts how many entries its server has applied afterwards, or that it refuses the leader.
import { type PlayedRow, type ProcessId, violated } from '#harness';
import type { Sent } from '../../shared/deliveries.ts';
import { deviatesFromTables } from './deviations.ts';
import { awaitHeartbeat, catchUp, knowsLaterTerm, reached, requireLeader } from './exchange.ts';
import { expectLog, expectPrediction, expectWrites } from './expectations.ts';
import { deliverEach } from './reactions.ts';
import { isCopyOrOvertaken, lastIndexIn, type RaftRun } from './state.ts';
import { verb } from './verbs.ts';
import { showLog } from './wording.ts';

const APPLIED = 'applied {number}';
const FOLLOWER_CELLS = [APPLIED, 'refuses', '{log}'];

export const gameVerbs = [
  // A leader sends its log, and the replies arrive.
  verb('{who} sends', { cells: FOLLOWER_CELLS, own: [APPLIED] }, (run, row) => {
    deliverEach(run, sendHeartbeat(run, row));
    // A leader may only commit with its next heartbeat.
    if (predictsApplied(row, row.who)) expectCell(awaitHeartbeat(run), row.who, row);
  }),

  // A leader sends its log, but the last replies don't arrive.
  verb('{who} tells', { cells: FOLLOWER_CELLS }, (run, row) => void sendHeartbeat(run, row)),
];

const predictsApplied = ({ answers }: PlayedRow, id: ProcessId) =>
  answers.get(id)?.startsWith('applied');

/**
 * Brings the row's followers up to date, and returns their last replies, undelivered. Players can't draw what a message
 * or a log contains, so a prediction also checks that no entry is sent needlessly, and that no write is missing.
 */
function sendHeartbeat(run: RaftRun, row: PlayedRow): Sent {
  const { who } = row;
  requireLeader(awaitHeartbeat(run), who);
  return reached(row).flatMap((id) => {
    if (predictsApplied(row, id)) expectNoResend(run, who, id);
    const replies = catchUp(run, who, id);
    const isFollowing = run.history.state.leads[who] && !knowsLaterTerm(run, id, who);
    if (predictsApplied(row, id) && isFollowing) expectWrites(run, who, id);
    expectCell(run, id, row);
    return replies;
  });
}

/** Fails unless a server has done what its cell says: it has that log, `refuses`, or has `applied` so many entries. */
function expectCell(run: RaftRun, id: ProcessId, row: PlayedRow): void {
  const { who, answers } = row;
  const { logs, applied, maxTerms } = run.history.state;
  if (!predictsApplied(row, id) && answers.get(id) !== 'refuses') return expectLog(run, id, row);
  if (knowsLaterTerm(run, id, who))
    return expectPrediction(
      run,
      id,
      answers,
      'refuses',
      `refused, because it's in term ${maxTerms[id]}`,
    );
  const why = id === who ? `It's in term ${maxTerms[id]}` : `${who} had applied ${applied[who]}`;
  const did = `has applied ${applied[id]} of the entries ${showLog(logs[id])}. ${why}`;
  expectPrediction(run, id, answers, `applied ${applied[id]}`, did);
}

/** A follower that has confirmed everything must get no entries. */
function expectNoResend(run: RaftRun, by: ProcessId, peer: ProcessId): void {
  const request = run.history.last('AppendEntries', { by, peer });
  const reply = run.history.last('got AppendEntriesReply', { by, peer });
  if (!request?.entries.length || !reply?.success || reply.term !== request.term) return;
  if (
    reply.matchIndex < lastIndexIn(request) ||
    isCopyOrOvertaken(reply, run.history) ||
    deviatesFromTables(run)
  )
    return;
  violated(
    `${by} sent ${showLog(request.entries)} again, although ${peer} had confirmed it.`,
    run.trace,
    run.trace.at(request.index),
  );
}
