// The verbs of `npm run catch 07`. All remedies are on, and messages take no time. Unlike in the examples, answers come
// back within their row, and the sender's own cell predicts what comes of them.
// A verb's `own` lists what the sender's cell may say, and `cells` what the others' may. `impossible` refuses a row that
// can't happen, and `fails` reports a prediction that didn't come true.
import { ANY, fails, impossible, list, type PlayedRow, type ProcessId, verbsFor } from '#harness';
import { isRunning } from '../../shared/timers.ts';
import {
  deliverLatest,
  ELECTION_VERBS,
  expectElectionTimer,
  fireElectionTimer,
  monitorOf,
  sentByServer,
} from '../../shared/election/tables.ts';
import { LOG_CELL } from '../../shared/election/variants.ts';
import { heartbeatMs } from '../election-stall-lab.ts';
import type { RaftRun } from './cluster.ts';
import { expectFollower, expectPreVote, expectVote } from './expectations.ts';
import { isWin } from './state.ts';
import {
  exchangeHeartbeat,
  HEARTBEAT_CELLS,
  QUORUM_CELLS,
  transferLead,
  VOTE_CELLS,
} from './verbs.ts';
import { describeSupport, describeVotes, REPLY_TYPES } from './wording.ts';

/** The cells of a row, without the sender's own. */
type Cells = readonly (readonly [id: ProcessId, cell: string])[];

const verb = verbsFor<RaftRun>({ log: LOG_CELL });

/** The sender starts a term, becomes leader, or does neither. */
const OUTCOMES = ['runs', 'wins', 'nothing'];

export const gameVerbs = [
  verb('logs', { cells: ['{log}'] }, (run) => checkSetUpRow(run, 'logs')),
  verb('timeouts start at {ms:number} ms', (run) => checkSetUpRow(run, 'timeouts')),

  // A `slow yes` is held until a row `hears again`.
  verb(
    '{who} asks for pre-votes',
    { own: OUTCOMES, cells: ['yes', 'no', 'is ahead', 'slow yes'] },
    (run, row) => expectOutcome(run, row, askForPreVotes),
  ),
  verb('{who} asks for votes', { own: OUTCOMES, ...VOTE_CELLS }, (run, row) =>
    expectOutcome(run, row, askForVotes),
  ),

  // Each cell names a kind of reply. That server's last such reply arrives, late or again.
  verb('{who} hears again', { own: OUTCOMES, cells: Object.keys(REPLY_TYPES) }, (run, row) =>
    expectOutcome(run, row, repeatReplies),
  ),

  verb('{who} sends a heartbeat', HEARTBEAT_CELLS, (run, { who, answers }) => {
    const term = lastLedTerm(run, who);
    for (const [follower, cell] of answers) {
      expectFollower(run, follower, who, term, cell);
      deliverLatest(run, follower, who, { type: 'AppendEntriesReply' });
    }
  }),

  verb(
    '{who} goes on for {ms:number} ms',
    { own: ['leads', 'has quit'], ...QUORUM_CELLS },
    (run, row) => leadFor(run, row, row.ms),
  ),

  verb('{who} wants {successor:process} to lead', (run, { who, successor }) => {
    if (who === successor) impossible('a successor has to be another server');
    if (!isLeader(run, who)) impossible(`${who} doesn't lead, so it can't pick a successor`);
    if (monitorOf(run, successor).term > monitorOf(run, who).term)
      impossible(`${successor} is in a later term, so it no longer listens to ${who}`);
    transferLead(run, who, successor);
  }),

  ...ELECTION_VERBS,
];

/** The cluster was built from the rows at the top of the table. A later or a second such row would have no effect. */
function checkSetUpRow({ context }: RaftRun, kind: 'logs' | 'timeouts'): void {
  if (!context.pendingSetUpRows.delete(kind))
    impossible(`the ${kind} are set once, before anything happens`);
}

// ── Elections ──────────────────────────────────────────────────────────────────────────────────

/** Plays the cells of the others, and then compares the sender's own. */
function expectOutcome(
  run: RaftRun,
  { who: id, answers }: PlayedRow,
  playCells: (run: RaftRun, id: ProcessId, cells: Cells) => void,
): void {
  const since = run.trace.length;
  playCells(
    run,
    id,
    [...answers].filter(([each]) => each !== id),
  );
  const [request] = sentByServer(run, id, 'RequestVote', since);
  const hasWon = run.trace.events
    .slice(since)
    .some((event) => event.process === id && isWin(event));
  const did = hasWon ? 'wins' : request ? 'runs' : 'nothing';
  const drawn = answers.get(id) ?? ANY;
  if (drawn === ANY || drawn === did) return;
  if (did === 'wins') fails(run, id, `${id} won the election. ${describeVotes(run, id, 'vote')}`);
  if (drawn === 'wins' && did === 'nothing') {
    const what = isLeader(run, id) ? 'had won before this row' : "didn't win in this row";
    fails(run, id, `${id} ${what}. ${describeVotes(run, id, 'vote')}`);
  }
  const what = request ? `started term ${request.message.term}` : "didn't start a new term";
  fails(run, id, `${id} ${what}. ${describeVotes(run, id, 'pre-vote')}`);
}

/** The server times out. All servers with a cell get its PreVote, and then their answers arrive. */
function askForPreVotes(run: RaftRun, id: ProcessId, cells: Cells): void {
  if (isLeader(run, id)) impossible(`${id} leads, and a leader doesn't time out`);
  fireElectionTimer(run, id);
  const answering = cells.filter(
    ([voter, cell]) =>
      expectPreVote(run, voter, id, cell.replace('slow ', '')) && cell !== 'slow yes',
  );
  for (const [voter] of answering) deliverLatest(run, voter, id, { type: 'PreVoteReply' });
}

/** All servers with a cell get the candidate's last request, and then their answers arrive. */
function askForVotes(run: RaftRun, id: ProcessId, cells: Cells): void {
  const { term } = sentByServer(run, id, 'RequestVote').at(-1)?.message ?? {};
  if (term === undefined) {
    const why = `${id} hasn't run yet. That takes a majority of pre-votes, or a leader that picks it`;
    impossible(why);
  }
  for (const [voter, cell] of cells) expectVote(run, voter, id, term, cell);
  for (const [voter, cell] of cells)
    if (cell !== 'ignores') deliverLatest(run, voter, id, { type: 'RequestVoteReply' });
}

/** Delivers each server's last reply of the kind that its cell names, even if it has arrived before. */
function repeatReplies(run: RaftRun, id: ProcessId, cells: Cells): void {
  for (const [from, cell] of cells) {
    const type = REPLY_TYPES[cell as keyof typeof REPLY_TYPES];
    if (!sentByServer(run, from, type).some(({ to }) => to === id)) {
      const what = cell === 'answer' ? 'heartbeat' : `request for a ${cell}`;
      impossible(`${from} has never answered a ${what} from ${id}`);
    }
    deliverLatest(run, from, id, { type });
  }
}

// ── Leaders ────────────────────────────────────────────────────────────────────────────────────

function lastLedTerm(run: RaftRun, id: ProcessId): number {
  const win = monitorOf(run, id).wins.at(-1);
  if (win === undefined) impossible(`${id} has never won an election`);
  return win.term;
}

/** Lets time pass, while only the servers with a cell answer the leader. Its own cell says whether it still leads then. */
function leadFor(run: RaftRun, { who: id, answers }: PlayedRow, ms: number): void {
  const term = lastLedTerm(run, id);
  const followers = [...answers.keys()].filter((each) => each !== id);
  if (followers.length > 0 && !isLeader(run, id)) {
    const why = `${id} has quit, so there's no new heartbeat for ${list(followers)} to answer`;
    impossible(why);
  }
  exchangeHeartbeat(run, id, followers);
  for (let left = ms; left > 0; left -= heartbeatMs) {
    run.runFor(heartbeatMs).settle();
    if (isLeader(run, id)) exchangeHeartbeat(run, id, followers);
  }
  const lastMs = lastHeartbeatMs(run, id);
  const leads = hasJustSentHeartbeat(run, id);
  const what = leads
    ? `still led term ${term} at ${lastMs} ms`
    : `sent its last heartbeat of term ${term} at ${lastMs} ms`;
  const drawn = answers.get(id) ?? ANY;
  if (drawn !== ANY && leads !== (drawn === 'leads'))
    fails(run, id, `${id} ${what}. ${describeSupport(run, id, term)}`);
  if (!leads) expectElectionTimer(run, id);
}

/** Whether a server leads now. */
function isLeader(run: RaftRun, id: ProcessId): boolean {
  return hasJustSentHeartbeat(run, id) && !isRunning(run.trace, id, 'election');
}

/** Whether a server's next heartbeat isn't due yet. */
function hasJustSentHeartbeat(run: RaftRun, id: ProcessId): boolean {
  return run.nowMs - (lastHeartbeatMs(run, id) ?? -Infinity) < heartbeatMs;
}

function lastHeartbeatMs(run: RaftRun, id: ProcessId): number | undefined {
  return sentByServer(run, id, 'AppendEntries').at(-1)?.at;
}
