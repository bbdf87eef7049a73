// The verbs of `npm run catch 06`: those of the examples, the row `timers`, and reasons why a player's row can't happen.
import { ANY, impossible, type ProcessId, type Verb, verbsFor } from '#harness';
import { isRunning } from '../../shared/timers.ts';
import { leaderOf } from '../../shared/election-invariants.ts';
import { isElectionTimer, POSTPONED_MS } from '../../shared/election/protocol.ts';
import { monitorOf } from '../../shared/election/tables.ts';
import { LOG_CELL } from '../../shared/election/variants.ts';
import { electionTimeoutMs } from '../raft-leader-election.ts';
import type { RaftRun } from './cluster.ts';
import { failRow, whyNoLead } from './expectations.ts';
import { askForVotes, verbs, VOTE_CELLS } from './verbs.ts';

/** The highest term in the game's menus. */
const LAST_TERM = 9;
/** So many equal waits in a row count as not random. Right code draws them once in three million times. */
const SAME_WAITS = 4;
const TIMER = "its timer 'election'";

const verb = verbsFor<RaftRun>({ log: LOG_CELL });

export const gameVerbs = [
  // The cluster is built from the first such row, wherever it stands.
  verb('logs', { cells: ['{log}'] }, (run) => {
    if (rowsAround(run).above.some(({ deed }) => deed === 'logs'))
      impossible('no log changes during a run, so one such row is enough');
  }),

  verb('{who} asks for votes in {term:number}', VOTE_CELLS, (run, { who, term, answers }) => {
    checkCanCampaign(run, who, term);
    const areLogsBelow = rowsAround(run).below.some(({ deed }) => deed === 'logs');
    for (const [voter, cell] of answers)
      if (areLogsBelow && cell === 'yes' && monitorOf(run, voter).isBehind(who))
        impossible(`the logs below hold for the whole run, and ${who}'s is behind ${voter}'s`);
    askForVotes(run, who, term, answers);
  }),

  // A timer 'election' is `new` if the row above has set it, `old` if an earlier row has, and otherwise `off`.
  verb('timers', { cells: ['new', 'old', 'off'] }, (run, { answers }) => {
    for (const [id, cell] of answers) {
      if (cell !== ANY) expectTimer(run, id, cell);
      if (cell === 'new') expectRandomWait(run, id);
    }
  }),

  ...verbs,
].map(recordingRowStarts);

/** Makes a verb record where each of its rows begins in the trace. */
function recordingRowStarts(declared: Verb<RaftRun>): Verb<RaftRun> {
  return {
    ...declared,
    play(run, row) {
      run.context.rowStarts.push(run.trace.length);
      return declared.play(run, row);
    },
  };
}

/** The table's rows above and below the one that's being played. */
function rowsAround({ context: { rows, rowStarts } }: RaftRun) {
  return { above: rows.slice(0, rowStarts.length - 1), below: rows.slice(rowStarts.length) };
}

function checkCanCampaign(run: RaftRun, id: ProcessId, term: number): void {
  const { term: currentTerm, role, votes } = monitorOf(run, id);
  if (currentTerm >= term && votes.get(term)?.whom !== id) {
    const advice =
      currentTerm < LAST_TERM ? `Choose term ${currentTerm + 1}` : 'The game has no higher one';
    impossible(
      `${id} is already in term ${currentTerm}, and a new campaign begins a new term. ${advice}`,
    );
  }
  if (currentTerm < term && role === 'leader')
    impossible(`${id} leads term ${currentTerm}, and a leader doesn't time out`);
}

/** Compares a server's timer 'election' with its cell in the row `timers`. */
function expectTimer(run: RaftRun, id: ProcessId, cell: string): void {
  const setIndex = waitsOf(run, id).at(-1)?.index ?? 0;
  const { term } = monitorOf(run, id);
  const win = whyNoLead(run, id, term) ? undefined : run.history.state[leaderOf(term)];
  // A timer that was set after the win counts as off: a leader may keep postponing it, or check its quorum with it.
  const isOff = !isRunning(run.trace, id, 'election') || setIndex > (win?.index ?? Infinity);
  const isNew = setIndex >= (run.context.rowStarts.at(-2) ?? 0);
  if (cell === (isOff ? 'off' : isNew ? 'new' : 'old')) return;
  const role = win ? `as the leader of term ${win.term}` : "while it didn't lead";
  if (isOff) failRow(run, id, `${id} wasn't waiting for ${TIMER} ${role}.`);
  if (cell === 'off') failRow(run, id, `${id} had ${TIMER} running ${role}.`);
  const above = rowsAround(run).above.at(-1);
  const answer = above && !['logs', 'timers'].includes(above.deed) && above.answers.get(id);
  const itsCell = answer ? `, where its cell says '${answer}'` : '';
  const where = above ? `in the row '${above.deed}'${itsCell}` : 'when it started';
  failRow(run, id, `${id} ${isNew ? 'started' : "didn't restart"} ${TIMER} ${where}.`);
}

/** A server's last wait has to be in the lesson's range, and its last few waits mustn't all be equal. */
function expectRandomWait(run: RaftRun, id: ProcessId): void {
  // In a table, `POSTPONED_MS` is added to each wait, so that only a row fires the timer.
  const waits = waitsOf(run, id)
    .slice(-SAME_WAITS)
    .map(({ ms }) => ms - POSTPONED_MS);
  const last = waits.at(-1) ?? 0;
  const { min, max } = electionTimeoutMs;
  const what = `${id} set ${TIMER} to ${Math.round(last)} ms`;
  if (last < min || last > max)
    failRow(run, id, `${what}. Each wait takes from ${min} to ${max} ms.`);
  if (waits.length === SAME_WAITS && waits.every((ms) => ms === last))
    failRow(run, id, `${what} ${SAME_WAITS} times in a row. Each wait should be random.`);
}

/** The entries of the trace in which a server set its timer 'election'. */
function waitsOf({ trace }: RaftRun, id: ProcessId) {
  return trace.all('timer-set').filter((event) => event.process === id && isElectionTimer(event));
}
