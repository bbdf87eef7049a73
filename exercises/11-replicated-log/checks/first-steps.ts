// Rows that judge a leader by what it sends and saves, so that steps 1 and 2 get a verdict before any follower can answer.
import { fails, isWritten, type ProcessId, unexpected } from '#harness';
import { awaitHeartbeat, catchUp, logInMemory, others, requireLeader } from './exchange.ts';
import { expectWrites } from './expectations.ts';
import { deliverEach } from './reactions.ts';
import { type RaftRun, withoutNoOps } from './state.ts';
import { showLog } from './wording.ts';

/** Each follower has been sent an AppendEntries with the leader's term, which names an entry of the leader's log. */
export function expectHeartbeats(run: RaftRun, leader: ProcessId): void {
  requireLeader(awaitHeartbeat(run), leader);
  const [log, term] = [logInMemory(run, leader), run.history.state.leads[leader]];
  for (const peer of others(run, leader)) {
    const request = run.history.last('AppendEntries', { by: leader, peer, term: term! });
    if (!request)
      fails(
        run,
        leader,
        `${leader} leads term ${term}, but never sent ${peer} an AppendEntries of that term.`,
      );
    const { prevLogIndex, prevLogTerm, index } = request;
    if (prevLogIndex === 0 || log[prevLogIndex - 1]?.term === prevLogTerm) continue;
    unexpected(
      `${leader} told ${peer} that its entry ${prevLogIndex} is from term ${prevLogTerm}, but its log is ${showLog(log)}.`,
      run.trace,
      run.trace.at(index),
    );
  }
}

/** The leader's disk has the writes of its term. */
export function expectSavedWrites(run: RaftRun, leader: ProcessId): void {
  requireLeader(awaitHeartbeat(run), leader);
  const savedLog = () => run.history.state.logs[leader]!;
  const isSaved = () => withoutNoOps(savedLog()).at(-1)?.term === run.history.state.leads[leader];
  // A leader may put off saving until it needs its own copy for a majority. Only such a leader needs a follower here.
  const follower = others(run, leader)[0]!;
  if (!isSaved())
    isWritten(() => {
      deliverEach(run, catchUp(run, leader, follower));
      awaitHeartbeat(run);
    });
  if (!isSaved())
    fails(
      run,
      leader,
      `${leader} leads, and got a write, but hasn't saved it with its own term. Its log on disk is ${showLog(savedLog())}.`,
    );
  expectWrites(run, leader);
}
