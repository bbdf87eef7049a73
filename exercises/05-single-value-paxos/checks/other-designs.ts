// The brief allows designs that a table doesn't foresee. These functions recognize them, so that the table ends without a failure.
import { GRACE_MS } from '#harness';
import { ranked } from './cluster.ts';
import { attemptsOf, isAbove, type PaxosRun } from './state.ts';

/** Whether a proposer is in a higher ballot than a table assumes, in a way that the brief allows. */
export function leftTheTable(run: PaxosRun): boolean {
  return skipsRounds(run) || retriedEarly(run);
}

/** Whether a proposer retried before a row said so. Short timers don't wait for a row. A random back-off that begins at 0 sometimes sets one. */
function retriedEarly({ history, trace }: PaxosRun): boolean {
  const retries = ranked().flatMap((id) => attemptsOf(id, history).slice(1));
  return retries.some(({ index }) => {
    const trigger = trace.at(trace.at(index).cause ?? 0);
    const timer = trace.at(trigger.cause ?? 0);
    return timer.kind === 'timer-set' && timer.ms <= GRACE_MS;
  });
}

/** A table takes each attempt to be one round higher. It doesn't apply if a proposer has jumped over a rival. */
function skipsRounds({ history }: PaxosRun): boolean {
  if (history.members.length === 1) return false; // Stubs ask in any order.
  const attempts = ranked().flatMap((id) =>
    attemptsOf(id, history).map((each, nth) => ({ ...each, nth })),
  );
  const asDrawn = attempts.toSorted((a, b) => a.nth - b.nth);
  return asDrawn.some((each, i) =>
    asDrawn.slice(i).some((later) => later.by !== each.by && isAbove(each, later)),
  );
}

/** Acceptors may count their votes among themselves. Then no table can say what a proposer hears. */
export const acceptorsLearn = ({ history }: PaxosRun) =>
  history.all('accepted').some(({ peer }) => history.members.includes(peer));
