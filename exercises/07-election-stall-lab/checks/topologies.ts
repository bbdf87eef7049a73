// Checks that a cluster with all remedies keeps a leader in partly connected networks.
import { stuck, type Trace, unexpected } from '#harness';
import { when } from '../../shared/wording.ts';
import { allRemedies, type Message, RaftServer } from '../election-stall-lab.ts';
import { measuredMs, run } from './measured-run.ts';
import { cutAtMs, topologies, type Topology } from './networks.ts';
import { isWin } from './state.ts';

/** The counterexample for a stall points to the election timeouts of its last so many ms. */
const SHOWN_TIMEOUTS_MS = 200;

/** The most that's allowed in the minute after the links are cut. A stall is a time without a usable leader. */
interface Limits {
  readonly newLeaders: number;
  readonly stallMs: number;
}

/** For an `example`: measures the topologies of these names, with one seed. */
export const inNetworks = (limits: Limits, names: readonly string[]) => () => {
  for (const name of names) {
    const topology = topologies.find((each) => each.name === name);
    if (topology === undefined) throw new TypeError(`There is no topology '${name}'.`);
    checkMinute(topology, limits);
  }
};

/** Runs a topology for a minute. @throws Broken if no server ever leads, or a limit is exceeded */
function checkMinute(
  topology: Topology,
  { newLeaders: mostWins, stallMs: longestMs }: Limits,
): void {
  const runUntil = (ms: number) =>
    run({ RaftServer }, topology, allRemedies, { seed: 1, forMs: ms - cutAtMs });
  const { trace, measures, stalledFromMs } = runUntil(cutAtMs + measuredMs);
  const where = `In the network '${topology.name}',`;
  if (!trace.all('note').some(isWin))
    stuck(`${where} no server ever led, even while all links worked.`, runUntil(cutAtMs).trace);
  if (measures.changes <= mostWins && measures.longestStallMs <= longestMs) return;
  // A minute has tens of thousands of events, so the counterexample is a second run that ends at the violation.
  const wins = trace.all('note').filter((event) => isWin(event) && event.at > cutAtMs);
  const surplusWin = wins[mostWins];
  if (surplusWin !== undefined) {
    const what =
      topology.stale === surplusWin.process
        ? `${surplusWin.process} became leader${when(surplusWin)}, although its log is old`
        : `the leader changed ${wins.length} times in a minute. It should change at most ${mostWins} times`;
    unexpected(`${where} ${what}.`, runUntil(surplusWin.at).trace, surplusWin);
  }
  const [fromMs, ms] = [stalledFromMs, measures.longestStallMs].map(Math.round);
  const deadlineMs = stalledFromMs + longestMs;
  const lastTimeouts = trace
    .all('timeout')
    .filter(
      ({ timer, at }) =>
        timer === 'election' && at > deadlineMs - SHOWN_TIMEOUTS_MS && at <= deadlineMs,
    );
  const stall = `${where} there was no usable leader for ${ms} ms, from ${fromMs} ms on. That should take at most ${longestMs} ms.`;
  const untilDeadline = runUntil(deadlineMs).trace;
  const timerRestarts = timerRestartsByPreVotes(untilDeadline, stalledFromMs);
  const last = timerRestarts.at(-1);
  if (last === undefined) stuck(stall, untilDeadline, ...lastTimeouts);
  const times = timerRestarts.length === 1 ? 'once' : `${timerRestarts.length} times`;
  const why = `${last.process} restarted its timer 'election' ${times} when a PreVote arrived`;
  stuck(`${stall} Meanwhile, ${why}.`, untilDeadline, last);
}

/** A common cause of a stall: PreVotes restart a server's timer 'election'. Returns the restarts of the server with the most. */
function timerRestartsByPreVotes(trace: Trace, fromMs: number): Trace['events'] {
  const waits = trace.all('timer-set').filter(({ timer, at, cause = 0 }) => {
    if (timer !== 'election' || at < fromMs) return false;
    const got = trace.at(cause);
    return got.kind === 'deliver' && (got.message as Message).type === 'PreVote';
  });
  const each = trace.processes.map((id) => waits.filter(({ process }) => process === id));
  return each.toSorted((a, b) => b.length - a.length)[0] ?? [];
}
