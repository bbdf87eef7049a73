// The lesson allows designs that a table (a drawn example run) doesn't foresee. These functions recognize them, so that
// the table ends without a failure.
import { GRACE_MS } from '#harness';
import { rankedProposers, RIVAL } from './cluster.ts';
import { attemptsOf, isAbove, type PaxosRun } from './state.ts';

/** Whether a proposer is in a higher ballot than a table assumes, in a way that the lesson allows. */
export function leftTheTable(run: PaxosRun): boolean {
  return skipsRounds(run) || retriedEarly(run) || neededARival(run);
}

/** Whether a proposer has kept its ballot until it was rejected, so that the tests had to play a rival. */
const neededARival = ({ history }: PaxosRun) =>
  history.last('prepare', { by: RIVAL }) !== undefined;

/**
 * Whether a proposer retried before a row said so. Timers of up to `GRACE_MS` run out without waiting for a row, and a
 * random back-off that begins at 0 sometimes sets such a timer.
 */
function retriedEarly({ history, trace }: PaxosRun): boolean {
  const retries = rankedProposers().flatMap((id) => attemptsOf(id, history).slice(1));
  return retries.some(({ index }) => {
    const trigger = trace.at(trace.at(index).cause ?? 0);
    const timer = trace.at(trigger.cause ?? 0);
    return timer.kind === 'timer-set' && timer.ms <= GRACE_MS;
  });
}

/** Whether a proposer has jumped over a rival's ballot. A table assumes that each retry is only one round higher. */
function skipsRounds({ history }: PaxosRun): boolean {
  if (history.members.length === 1) return false; // Stubs ask in any order.
  const attempts = rankedProposers().flatMap((id) =>
    attemptsOf(id, history).map((each, nth) => ({ ...each, nth })),
  );
  // The order that a table assumes: the first ballots of all proposers, then their second ones, and so on.
  const asDrawn = attempts.toSorted((a, b) => a.nth - b.nth);
  return asDrawn.some((each, i) =>
    asDrawn.slice(i).some((later) => later.by !== each.by && isAbove(each, later)),
  );
}

/** Acceptors may count their votes among themselves. Then no table can say what a proposer hears. */
export const acceptorsLearn = ({ history }: PaxosRun) =>
  history.all('accepted').some(({ peer }) => history.members.includes(peer));
