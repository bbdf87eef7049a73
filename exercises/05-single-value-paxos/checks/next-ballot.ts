// Gets a proposer to begin its next ballot. Most do that when their timer runs out. But a proposer may also keep repeating
// its request until an acceptor rejects it, so such a one gets a rival.
import { type ProcessId, same, says, talk } from '#harness';
import { deliverEach, roundTrip } from '../../shared/deliveries.ts';
import { type Ballot, lowest, nextBallot } from '../single-value-paxos.ts';
import { isLowestBallot, PATIENCE_MS, RIVAL } from './cluster.ts';
import { isAbove, learnedNoteOf, type PaxosHistory, type PaxosRun } from './state.ts';

/** A proposer that has repeated a request so often counts as one that keeps its ballot until it's rejected. */
const MAX_REPEATS = 3;
/** How long a proposer is watched after it has learned: long enough for a timer that it has left running. */
export const QUIET_MS = 5_000;

/** Whether a proposer has had a client since its last crash. */
export const hasClient = ({ history }: PaxosRun, by: ProcessId) =>
  history.sinceCrashOf(by).last('call', { by });

const currentBallot = ({ history }: PaxosRun, by: ProcessId) =>
  history.sinceCrashOf(by).last('prepare', { by })?.ballot ?? lowest;

/** Lets a proposer's timers run. Returns whether it leaves the `old` ballot for a new one, learns or crashes. */
export function awaitNextBallot(
  run: PaxosRun,
  by: ProcessId,
  old = currentBallot(run, by),
): boolean {
  // Looking for the client is slow in a long run, so it's done once. After that, only a crash can take the client away.
  const hadClient = hasClient(run, by);
  const news = run.history.since({ index: run.trace.length - 1 });
  const isOver = () =>
    !same(currentBallot(run, by), old) ||
    !hadClient ||
    news.last('crash', { by }) ||
    learnedNoteOf(by, run.history);
  const repeats = () => countRepeats(run, by, news);
  run.until(() => isOver() || repeats() >= MAX_REPEATS, PATIENCE_MS, by);
  if (isOver()) return true;
  if (repeats() === 0) return false;

  overtake(run, by, old);
  const playRound = () => {
    for (const id of run.history.members)
      if (!isOver()) deliverEach(run, roundTrip(run, by, run.newest(by, id)));
  };
  return talk(run, by, { isOver, playRound, patienceMs: PATIENCE_MS });
}

/** Waits for the first ballot in which a proposer asks for promises for its new client. Returns false if there's none. */
export function awaitFirstBallot(run: PaxosRun, by: ProcessId): boolean {
  if (!awaitNextBallot(run, by, lowest)) return false;
  // A proposer that skips phase 1 in the lowest ballot only asks in its second round. Its rivals have to get there too, or
  // the acceptors would refuse them, and no vote would ever be split.
  const [proposal] = run.history.state.proposals;
  const isBehind =
    proposal &&
    isLowestBallot(proposal.ballot) &&
    !run.history.last('prepare', { by: proposal.by, ballot: proposal.ballot }) &&
    same(currentBallot(run, by), nextBallot(lowest, by));
  return !isBehind || awaitNextBallot(run, by);
}

/** Lets a proposer's timers run. Returns whether it sends a request in time, in a new ballot or in its old one. */
export function awaitRequest(run: PaxosRun, by: ProcessId, withinMs: number): boolean {
  const news = run.history.since({ index: run.trace.length - 1 });
  return run.until(() => hasAsked(by, news), withinMs, by);
}

/** Whether a proposer has sent a request in this part of a history. */
export const hasAsked = (by: ProcessId, history: PaxosHistory) =>
  (history.last('prepare', { by }) ?? history.last('accept', { by })) !== undefined;

/**
 * Lets the timers of a proposer run after it has learned. It may go on repeating its accept for acceptors that have
 * missed it, so a rival then shows whether it would still start a new ballot.
 */
export function watchAfterLearning(run: PaxosRun, by: ProcessId): void {
  const ballot = currentBallot(run, by);
  const news = run.history.since({ index: run.trace.length - 1 });
  run.until(() => false, QUIET_MS, by);
  if (!hasAsked(by, news) || !same(currentBallot(run, by), ballot)) return;
  overtake(run, by, ballot);
  for (const id of run.history.members) deliverEach(run, roundTrip(run, by, run.newest(by, id)));
  run.until(() => false, QUIET_MS, by);
}

/** The number of steps in the `news` in which a proposer has sent an acceptor the same request again. */
function countRepeats({ history }: PaxosRun, by: ProcessId, news: PaxosHistory): number {
  const repeats = (['prepare', 'accept'] as const).flatMap((type) => {
    const requests = news.all(type, { by });
    if (requests.length === 0) return [];
    // What came before the rival's last ballot makes no difference, and a long run has a lot of that.
    const earlier = history.since(history.last('prepare', { by: RIVAL })).all(type, { by });
    return requests.filter(({ peer, ballot, index }) =>
      earlier.some((each) => each.index < index && each.peer === peer && same(each.ballot, ballot)),
    );
  });
  return new Set(repeats.map(({ cause }) => cause)).size;
}

/** All acceptors get the rival's prepare. Its ballot is just above the proposer's, so that the next one can get past it. */
function overtake(run: PaxosRun, by: ProcessId, own: Ballot): void {
  // This finds the proposer's ballot before its last one. `attemptsOf` would compare all ballots, which is slow in a long run.
  const asked = run.history.all('prepare', { by });
  const previous = asked.findLast(({ ballot }) => !same(ballot, asked.at(-1)?.ballot));
  const close = nextBallot(previous?.ballot ?? lowest, RIVAL);
  const ballot = isAbove({ ballot: close }, { ballot: own }) ? close : nextBallot(own, RIVAL);
  for (const id of run.history.members) {
    says(run, RIVAL, id, { type: 'prepare', ballot });
    deliverEach(run, run.newest(RIVAL, id));
  }
}
