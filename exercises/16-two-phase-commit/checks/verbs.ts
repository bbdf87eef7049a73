// What the rows of a table mean. A row makes something happen, and its cells say what the servers then have to do about
// the last transaction that a row has named.
import { type Call, LEAP_MS, type ProcessId, restarts, type Verb, verbsFor } from '#harness';
import { tells } from '../../shared/deliveries.ts';
import { agency, begins, setsRoom, type Server } from './cluster.ts';
import {
  expectAnswer,
  expectDecision,
  expectFinish,
  expectPrepares,
  expectVote,
  findUnasked,
  hasFinished,
} from './expectations.ts';
import type { CommitRun } from './state.ts';
import { leapRepeatedly, waitPatiently } from './time.ts';
import { commitMoreTrips } from './traffic.ts';

const verb = verbsFor<CommitRun>({ tx: /T\d+/ });

const VOTES = ['yes', 'no'];
const DECISIONS = { [agency]: ['waits', 'commits', 'aborts'] };

export const verbs = [
  // The table plays the coordinator, and sends these to the hotel.
  verb('prepare {tx}', { cells: VOTES }, (run, { tx, answers }) => {
    const since = run.trace.length;
    run.context.tx = tx;
    tells(run, agency, 'hotel', { type: 'prepare', tx });
    for (const [id, cell] of answers) expectVote(run, id, cell, since);
  }),
  verb('{outcome:commit|abort} {tx}', { cells: ['finishes'] }, (run, { outcome, tx, answers }) => {
    run.context.tx = tx;
    tells(run, agency, 'hotel', { type: 'decision', tx, outcome });
    for (const [id, cell] of answers) expectFinish(run, id, cell, `after '${outcome} ${tx}'`);
  }),

  // The table plays the participants, and sends these to the coordinator.
  verb(
    '{who} votes {vote:yes|no} on {tx}',
    { in: DECISIONS },
    (run, { who, vote, tx, answers }) => {
      run.context.tx = tx;
      tells(run, who, agency, { type: 'vote', tx, vote });
      for (const cell of answers.values())
        expectDecision(run, cell, `after '${who} votes ${vote} on ${tx}'`);
    },
  ),
  verb(
    '{who} asks about {tx}',
    { in: { [agency]: ['commits', 'aborts'] } },
    (run, { who, tx, answers }) => {
      const since = run.trace.length;
      run.context.tx = tx;
      tells(run, who, agency, { type: 'inquiry', tx });
      for (const cell of answers.values()) expectAnswer(run, who, cell, since);
    },
  ),

  verb('agency begins {tx}', { in: { [agency]: ['prepares'] } }, (run, { tx, answers }) => {
    run.context.tx = tx;
    call(run, agency, begins(tx));
    if (answers.get(agency) === 'prepares') expectPrepares(run);
    // Participants can only vote once they've been asked, so later rows need the prepares even without a cell.
    else run.until(() => !findUnasked(run));
  }),
  verb('{who} is full', (run, { who }) => call(run, who, setsRoom(false))),
  verb('{who} has room', (run, { who }) => call(run, who, setsRoom(true))),
  verb('{count:number} more trips', (run, { count }) => commitMoreTrips(run, count)),

  // A server that `crashes` is down until it `returns`, and one that `restarts` is back at once. Both lose unflushed data.
  verb('{who} crashes', (run, { who }) => void run.loseAtCrash(who, 1, 'unflushed').crash(who)),
  verb('{who} returns', (run, { who }) => void run.restart(who)),
  verb('{who} restarts', (run, { who }) => restarts(run, who)),

  verb(
    '{count:number} {unit:ms|days|years} later',
    { cells: [...VOTES, 'blocks', 'finishes'], in: DECISIONS },
    (run, { count, unit, answers }) => {
      const since = run.trace.length;
      if (unit === 'ms') run.runFor(count);
      else leapRepeatedly(run, count, LEAP_MS.days * (unit === 'years' ? 365 : 1));
      const after = `after waiting ${count} ${unit}`;
      for (const [id, cell] of answers) {
        if (cell === 'finishes') waitPatiently(run, () => hasFinished(run, id));
        if (id === agency) expectDecision(run, cell, after);
        else if (VOTES.includes(cell)) expectVote(run, id, cell, since);
        else expectFinish(run, id, cell, after);
      }
    },
  ),
].map(mentioningLeaps);

function call(run: CommitRun, id: ProcessId, { label, act }: Call<Server>): void {
  run.call(id, label, act);
}

/** The times in a sentence leave out the clocks' leaps. This makes a verb judge its row, and mention them if that fails. */
function mentioningLeaps(declared: Verb<CommitRun>): Verb<CommitRun> {
  return {
    ...declared,
    play(run, row) {
      try {
        declared.play(run, row);
        run.settle();
      } catch (error) {
        const leaps = run.trace.all('clock-step').filter(({ process }) => process === agency);
        const days = Math.floor(leaps.reduce((sum, { ms }) => sum + ms, 0) / LEAP_MS.days);
        if (error instanceof Error && days > 1)
          error.message += ` In this run, the clocks also leapt ${days} days ahead.`;
        throw error;
      }
    },
  };
}
