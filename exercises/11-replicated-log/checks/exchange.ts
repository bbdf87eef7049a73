// The steps that verbs are made of. In a schedule, the network holds every message until one of these delivers it.
import {
  hangs,
  impossible,
  isRunning,
  type PlayedRow,
  type ProcessId,
  show,
  stuck,
} from '#harness';
import { heartbeatMs, type RaftServer } from '../replicated-log.ts';
import { MAX_EVENTS } from './cluster.ts';
import { lastIndexIn, type RaftRun, sharedPrefixLength } from './state.ts';
import { describeLastMessage, showLog, whyGivenUp } from './wording.ts';

/** Messages, by the trace entries of their sending. */
export type Sent = readonly { readonly index: number }[];

/** Heartbeats without any progress, until a run counts as stuck. */
export const MAX_IDLE_HEARTBEATS = 20;

/**
 * A server's log in memory. Verbs use it to see what a leader has to send, because its disk may lag behind. Invariants
 * don't.
 */
export const logInMemory = (run: RaftRun, id: ProcessId) =>
  (run.machine(id).instance as RaftServer).log;
export const others = (run: RaftRun, id: ProcessId) =>
  run.history.members.filter((it) => it !== id);

/** The other servers that have a cell in a row. */
export const reached = ({ who, answers }: PlayedRow) =>
  [...answers.keys()].filter((id) => id !== who);

/** Ends the row as impossible unless this server believes that it leads. */
export function requireLeader(run: RaftRun, id: ProcessId): void {
  if (!run.history.state.leads[id]) impossible(`${id} doesn't lead`);
  if (run.trace.length > MAX_EVENTS) impossible('the run is too long');
}

/** Whether `peer` may be in a later term than the server `than`, and so may refuse its entries. */
export const knowsLaterTerm = (run: RaftRun, peer: ProcessId, than: ProcessId) =>
  run.history.state.maxTerms[peer]! > run.history.state.terms[than]!;

/** Lets the time of one heartbeat pass. */
export const awaitHeartbeat = (run: RaftRun) => run.runFor(heartbeatMs).settle();

/** The messages arrive one by one, and the run is judged after each. */
export function deliver(run: RaftRun, messages: Sent): void {
  for (const each of messages) {
    run.arrive(each);
    run.settle();
  }
}

export function campaign(run: RaftRun, id: ProcessId): void {
  if (!isRunning(run.trace, id, 'election')) impossible(`${id} has no election timer running`);
  run.fire(id, 'election').settle();
}

/**
 * A server's newest messages, or else its next heartbeat, reach a peer. Each reply comes back, except for the last
 * one, which is returned.
 */
export function deliverNewest(run: RaftRun, id: ProcessId, peer: ProcessId): Sent {
  let requests = run.newest(id, peer);
  if (requests.length === 0) requests = awaitHeartbeat(run).newest(id, peer);
  let answer: Sent = [];
  for (const request of requests) {
    deliver(run, [...answer, request]);
    answer = run.newest(peer, id);
  }
  return answer;
}

/**
 * Plays round trips until the follower confirms the leader's whole log, or knows a later term. Returns its last
 * reply, undelivered. Fails the test if the two make no progress.
 */
export function catchUp(run: RaftRun, leader: ProcessId, peer: ProcessId): Sent {
  const { history } = run;
  const rounds: string[] = [];
  for (let idle = 0; idle < MAX_IDLE_HEARTBEATS; idle++) {
    requireLeader(run, leader);
    const thisRound = history.since({ index: run.trace.length - 1 });
    const answer = deliverNewest(run, leader, peer);
    const reply = thisRound.last('AppendEntriesReply', { by: peer });
    const lastLogIndex = logInMemory(run, leader).length;
    const hasAll = reply?.success && reply.matchIndex >= lastLogIndex;
    if (hasAll || knowsLaterTerm(run, peer, leader)) return answer;
    deliver(run, answer);
    // Going back or forward through the log is progress. A round that only repeats the last one may need a heartbeat.
    const place = Math.min(thisRound.last('got AppendEntries')?.prevLogIndex ?? 0, lastLogIndex);
    const round = `${place} ${reply?.success} ${history.all('crash').length}`;
    if (reply && round === rounds.at(-1)) awaitHeartbeat(run);
    if (!rounds.includes(round)) idle = 0;
    rounds.push(round);
  }
  requireLeader(run, leader);
  return failNeverCaughtUp(run, leader, peer);
}

/** Fails the test, and says where replication is stuck: no message, no heartbeat, a missing entry, or no yes. */
function failNeverCaughtUp(run: RaftRun, leader: ProcessId, peer: ProcessId): never {
  const { history } = run;
  const [leaderLog, peerLog] = [logInMemory(run, leader), history.state.logs[peer]!];
  const firstMissing = sharedPrefixLength(leaderLog, peerLog) + 1;
  const last = history.last('AppendEntries', { by: leader, peer });
  if (!last) {
    const due = history.last('timeout', { by: leader, timer: 'heartbeat' });
    const other = history.last('other', { by: leader, peer });
    const instead = other
      ? ` It sent ${show(other.ownType)}, a type that the tests don't know.`
      : '';
    const sentence = `${leader} leads, but never sent ${peer} an AppendEntries.${instead}`;
    stuck(sentence, run.trace, run.trace.events[(other ?? due)?.index ?? -1]);
  }
  if (run.nowMs - last.at >= MAX_IDLE_HEARTBEATS * heartbeatMs)
    hangs(
      run,
      leader,
      `${leader} leads, but has sent ${peer} no heartbeat since ${last.at} ms.${whyGivenUp(last, history)}`,
    );
  const isSent =
    firstMissing > leaderLog.length ||
    (last.prevLogIndex < firstMissing && firstMissing <= lastIndexIn(last));
  const what = isSent ? `it never gets a yes from` : `it doesn't send entry ${firstMissing} to`;
  const sentence = `${leader} leads, and its log is ${showLog(leaderLog)}. But ${what} ${peer}, whose log is ${showLog(peerLog)}.`;
  stuck(
    `${sentence} ${describeLastMessage(leader, peer, history)}`,
    run.trace,
    run.trace.at(last.index),
  );
}
