import type { Draw } from '../faults/lists.ts';

/** What an adversary may do, besides losing, delaying and repeating messages. */
export interface Temper {
  /** Default: true. */
  readonly crashes?: boolean;
  /** A run begins with up to so many writes, and has several walks. That's how it gets to a snapshot. */
  readonly bulk?: number;
}

/** The mix of faults in one walk. n is once in n times, and 0 is never. */
export type Odds = ReturnType<typeof drawOdds>;

/**
 * Each walk leaves out most faults, so that the others can be frequent (swarm testing). Half of all walks are duels, in
 * which rivals only take over from each other. A bug that needs three takeovers in a row is too rare among other moves.
 */
export function drawOdds(draw: Draw, { crashes = true }: Temper, hasRivals: boolean) {
  const isDuel = hasRivals && draw.chance(2);
  const pick = (usually: readonly number[], inDuel = usually) =>
    draw.pick(isDuel ? inDuel : usually);
  const preempts = pick([0, 0, 1, 2, 3], [0, 0, 2, 2, 3]);
  return {
    isDuel,
    /** Another server takes charge. It strays if it isn't the last rival, and heals if all servers hear of it. */
    switches: pick([2, 3, 5], [1]),
    strays: pick([0, 4, 2, 1], [0, 0, 3]),
    heals: pick([0, 0, 4], preempts ? [0, 0, 0, 4] : [0, 2, 1]),
    /** A server that takes charge goes on with its last talk. */
    resumes: pick([0, 1, 1, 2], preempts ? [0, 1, 1, 2] : [0, 0, 2]),
    /** After it has taken charge, it gets requests that only a minority hears of. */
    strands: pick([0, 0, 3], preempts ? [0, 0, 2] : [1, 2, 2]),
    /** After it has taken charge, an earlier request arrives again. */
    retries: pick([0, 0, 1]),
    /** A move is cut at any message. */
    cuts: pick([0, 0, 2, 4], [0, 0, 0, 3]),
    /** Just when a reply has made the server in charge send, it's cut off, or gets another audience. */
    preempts,
    shifts: pick([0, 0, 2, 4], [0, 0, 2]),
    reads: pick([0, 2, 5]),
    doubles: pick([0, 0, 0, 2], [0, 0, 0, 0, 0, 2]),
    skips: pick([0, 0, 0, 6], [0, 0, 0, 0, 0, 6]),
    /** A server that takes charge gets several requests at once. */
    bursts: pick([0, 0, 0, 2]),
    /** A takeover is a free turn, even if the design could be steered through it. */
    freeTakeovers: draw.chance(12) ? 1 : 0,
    /** After a move, a server gets many of its old messages. */
    echoes: pick([0, 0, 1, 3], [0, 0, 1]),
    /** A turn is interrupted at one of its first flushes or writes. */
    interruptions: pick([0, 0, 3], [0]),
    /** A server crashes in a handler that's half done. Most turns have no such moment, and then this costs nothing. */
    halfDoneCrashes: crashes ? pick([0, 0, 1, 2]) : 0,
    /** The audience of a server that takes charge restarts first. */
    amnesia: crashes ? pick([0, 0, 0, 1, 3], [0, 1]) : 0,
  };
}

export type Move = keyof typeof WEIGHTS;

/** The moves of one walk. Each is in the list as often as its weight says. */
export function drawMoves(draw: Draw): readonly Move[] {
  const moves: Move[] = [];
  for (const [move, weights] of ROWS) for (let i = draw.pick(weights); i > 0; i--) moves.push(move);
  return moves;
}

const WEIGHTS = {
  lead: [1, 2],
  ask: [2, 4, 6],
  wake: [1, 2, 3],
  resume: [0, 0, 2],
  late: [0, 0, 2],
  restart: [0, 1, 2],
  retry: [0, 0, 1, 2],
  free: [0, 0, 0, 1],
};
const ROWS = Object.entries(WEIGHTS) as readonly [Move, number[]][];
