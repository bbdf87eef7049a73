// What the rows of the examples mean. A server only times out, and a message only arrives, when a row says so. The
// monitors judge whether a server runs, leads or steps down, so such a row only has to bring the situation about.
// A row's `answers` are its cells, by server. A message that's held stays in the network until a later row delivers it.
import { ANY, type PlayedRow, type ProcessId, verbsFor } from '#harness';
import { tells } from '../../shared/deliveries.ts';
import {
  deliverLatest,
  deliverReplies,
  ELECTION_VERBS,
  fireElectionTimer,
  monitorOf,
  otherServers,
  sentByServer,
} from '../../shared/election/tables.ts';
import { heartbeatMs, type RaftServer } from '../election-stall-lab.ts';
import { OPERATOR, type RaftRun } from './cluster.ts';
import { expectFollower, expectPreVote, expectVote } from './expectations.ts';
import { PATIENCE_MS } from './monitor/check-quorum-rules.ts';

const verb = verbsFor<RaftRun>();

export const VOTE_CELLS = { cells: ['yes', 'no', 'ignores'] };
const PRE_VOTE_CELLS = { cells: ['yes', 'no', 'is in {term:number}'] };
/** A server that `is ahead` answers a heartbeat with a later term. */
export const HEARTBEAT_CELLS = { cells: ['follows', 'is ahead'] };
/** A server that `answers` gets each heartbeat, and its replies arrive. */
export const QUORUM_CELLS = { cells: ['answers'] };

/** The text of a row that sets the latency to 0. protocols.ts reads it before the run, so playing it does nothing. */
export const NO_LATENCY = 'messages take no time';

export const verbs = [
  ...ELECTION_VERBS,
  verb(NO_LATENCY, () => {}),

  // The server times out, and asks whether it would win that term. The answers are held.
  verb('{who} asks about {term:number}', PRE_VOTE_CELLS, (run, { who, term, answers }) => {
    campaignUpTo(run, who, term - 1);
    fireElectionTimer(run, who);
    for (const [voter, cell] of answers) expectPreVote(run, voter, who, cell);
  }),

  // In these two rows, the answers to the server's PreVotes arrive, each twice.
  verb('{who} runs for {term:number}', VOTE_CELLS, (run, row) => {
    deliverReplies(run, row.who, 'PreVoteReply', 'twice');
    askForVotes(run, row);
  }),
  verb("{who} doesn't run", (run, { who }) => {
    deliverReplies(run, who, 'PreVoteReply', 'twice');
    run.runFor(2 * heartbeatMs).settle();
  }),

  verb('{who} asks for votes in {term:number}', VOTE_CELLS, askForVotes),

  // The server wins the term, unless it leads already. Each server with a cell gets its last heartbeat.
  verb('{who} leads {term:number}', HEARTBEAT_CELLS, (run, { who, term, answers }) => {
    if (monitorOf(run, who).role !== 'leader') {
      campaignUpTo(run, who, term);
      for (const voter of otherServers(run, who)) expectVote(run, voter, who, term, ANY);
      deliverReplies(run, who, 'RequestVoteReply');
    }
    for (const [follower, cell] of answers) expectFollower(run, follower, who, term, cell);
  }),

  // All votes that the server was ever sent arrive again.
  verb("{who} doesn't lead", (run, { who }) => {
    deliverReplies(run, who, 'RequestVoteReply');
    run.runFor(2 * heartbeatMs).settle();
  }),

  verb('{who} leads for {ms:number} ms', QUORUM_CELLS, (run, row) => leadFor(run, row, row.ms)),
  // Our table says `is useless`, which leaves the lesson's puzzle open. People's own tables may say `steps down`.
  ...(['{who} is useless', '{who} steps down'] as const).map((words) =>
    verb(words, QUORUM_CELLS, (run, row) => leadFor(run, row, PATIENCE_MS + heartbeatMs)),
  ),

  verb('{who} wants {successor:process} to lead', (run, { who, successor }) =>
    transferLead(run, who, successor),
  ),
];

/** Makes a server start terms up to this one. With PreVote, a timeout starts none, so the operator orders each. */
function campaignUpTo(run: RaftRun, id: ProcessId, term: number): void {
  const server = monitorOf(run, id);
  while (server.term < term) {
    if (run.context.settings.preVote)
      tells(run, OPERATOR, id, { type: 'TimeoutNow', term: server.term });
    else fireElectionTimer(run, id);
    run.settle();
  }
}

/** The server campaigns in this term, and its request reaches each server with a cell. The answers are held. */
function askForVotes(
  run: RaftRun,
  { who, term, answers }: PlayedRow & { readonly term: number },
): void {
  campaignUpTo(run, who, term);
  for (const [voter, cell] of answers) expectVote(run, voter, who, term, cell);
}

/** Lets time pass, while only the servers with a cell answer the leader. */
function leadFor(run: RaftRun, { who, answers }: PlayedRow, ms: number): void {
  for (let left = ms; left > 0; left -= heartbeatMs) {
    run.runFor(Math.min(left, heartbeatMs)).settle();
    exchangeHeartbeat(run, who, [...answers.keys()]);
  }
}

/** A leader's last heartbeat reaches these servers, and their answers come back. */
export function exchangeHeartbeat(
  run: RaftRun,
  id: ProcessId,
  followers: readonly ProcessId[],
): void {
  for (const follower of followers) deliverLatest(run, id, follower, { type: 'AppendEntries' });
  for (const follower of followers)
    deliverLatest(run, follower, id, { type: 'AppendEntriesReply' });
}

/** A leader picks a successor, and its TimeoutNow arrives there. */
export function transferLead(run: RaftRun, id: ProcessId, successor: ProcessId): void {
  const since = run.trace.length;
  run.call(id, `wants ${successor} to lead`, (server: RaftServer) => server.transferTo(successor));
  // The leader may hold its message back for a moment.
  run.until(() => sentByServer(run, id, 'TimeoutNow', since).length > 0);
  deliverLatest(run, id, successor, { type: 'TimeoutNow' });
}
