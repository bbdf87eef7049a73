// Gets a proposer to begin its next ballot. Most do that when their timer runs out. But a proposer may also keep repeating
// its request until an acceptor rejects it, so such a one gets a rival.
import { deliverEach, type ProcessId, roundTrip, same, says, talk } from '#harness';
import { type Ballot, lowest, nextBallot } from '../single-value-paxos.ts';
import { PATIENCE_MS, RIVAL } from './cluster.ts';
import { isAbove, learnedNoteOf, type PaxosHistory, type PaxosRun } from './state.ts';

/** A proposer that has repeated a request so often counts as one that keeps its ballot until it's rejected. */
const MAX_REPEATS = 3;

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
