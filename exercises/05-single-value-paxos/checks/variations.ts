import { crashAnywhere, type Manner, MANNERS, play } from '#harness';
import { figure, requests } from './figures.ts';

// More schedules for the guarantees that have a figure. The tests call them as `also.withFiveAcceptors()`.

/** Whatever the answers are, no promise may be broken, with a crash after any send, write or flush. */
export function withCrashesAnywhere(): void {
  const requestsOf = [
    ['prepare 2', 'a1 restarts', 'accept 1 x'],
    ['prepare 1', 'accept 1 x', 'a1 restarts', 'prepare 2'],
    ['prepare 1', 'accept 2 y', 'a1 restarts', 'accept 1 x', 'prepare 3'],
    ['accept 2 y', 'accept 1 x', 'prepare 4', 'a1 restarts', 'accept 3 x', 'prepare 5'],
    // A request comes again, after a crash left half of its work.
    ['accept 2 y', 'accept 2 y', 'accept 1 x', 'prepare 3'],
    // One record replaces another.
    ['accept 1 x', 'accept 2 y', 'prepare 3'],
  ];
  for (const deeds of requestsOf) {
    const rows = deeds.map((deed) => ({ deed, answers: new Map() }));
    crashAnywhere('a1', (prepared) => play(rows, [() => requests(MANNERS[0] as Manner, prepared)]));
  }
}

export function withFiveAcceptors(): void {
  figure(`
                       a1            a2            a3            a4            a5
    p1 prepares        promises      promises      promises      ·             ·
    p1 proposes x      accepts       accepts       ·             ·             ·
    p2 prepares        ·             ·             promises      promises      promises
    p2 proposes y      ·             ·             accepts       accepts       accepts
    p3 prepares        reports x     reports x     reports y     ·             ·
    p3 proposes y`);
}

/** The proposer has begun two more ballots when it gets the answers. Until it hears of x again, it would send y. */
export function withLateAnswers(): void {
  figure(`
                       a1            a2            a3
    p1 prepares        promises      promises      ·
    p1 proposes x      accepts       ·             ·
    p2 prepares        reports x     promises      ·
    p2 proposes x      accepts late  accepts late  ·             a majority: x is chosen
    p2 tries again     ·             ·             ·
    p2 tries again     ·             ·             promises
    p2 hears again     accepts       accepts       ·
    p2 learns x`);
}

export function withAnswersThatDoNotCount(): void {
  // A promise for a ballot that was given up: a1 has accepted z since.
  figure(`
                       a1            a2            a3
    p1 prepares        promises      ·             ·
    p3 prepares        promises      promises      ·
    p3 proposes z      accepts       accepts       ·
    p1 tries again     ·             ·             promises
    p1 hears again     promises      ·             ·
    p1 proposes nothing`);
  // Two acceptances, but not in the same ballot.
  figure(`
                       a1            a2            a3
    p1 prepares        promises      promises      ·
    p1 proposes x      accepts       ·             ·
    p1 tries again     ·             promises      promises
    p1 proposes x      ·             accepts       ·
    p1 hears again     accepts       ·             ·
    p1 learns nothing`);
  // Two answers, but one of them says no.
  figure(`
                       a1            a2            a3
    p1 prepares        promises      promises      ·
    p3 prepares        promises      ·             ·
    p2 prepares        refuses       ·             promises
    p2 proposes nothing`);
}

/** A third promise reports another value, but the proposal is out already. */
export function withLatePromises(): void {
  figure(`
                       a1            a2            a3
    p1 prepares        promises      ·             promises
    p1 proposes x      ·             ·             accepts
    p3 prepares        promises      promises      ·
    p3 proposes z
    p3 prepares        ·             ·             reports x
    p3 proposes z`);
}
