// A kind of walk (a random list of moves, see `walks`) in which a move is only a name and a seed. The move draws its
// details from that seed when it's played, so it makes sense in any state, even after shrinking has removed other
// moves.
import { type Draw, drawFor, listOf, walks } from '#harness';

export interface WalkMove<Name extends string> {
  readonly does: Name;
  /** Decides the details, such as the server and the term. */
  readonly seed: number;
}

/** The function that plays each move, in the world of one walk. It throws if the attempt does something wrong. */
export type WalkMoves<Name extends string> = Readonly<Record<Name, (draw: Draw) => void>>;

export interface Walks<Name extends string> {
  /** The number of walks. */
  readonly count: number;
  /** The number of random moves in each walk. */
  readonly length: number;
  /** The moves to draw from. One that's listed twice is twice as likely. */
  readonly mix: readonly Name[];
  /** A move that ends every walk, to reveal any damage that the others have done. */
  readonly last?: Name;
  /** Sets up a fresh world, and returns its moves. */
  readonly begin: (draw: Draw) => WalkMoves<Name>;
}

/** Plays many walks. @throws Broken */
export function walksOfMoves<Name extends string>({
  count,
  length,
  mix,
  last,
  begin,
}: Walks<Name>): void {
  const movesOf = (draw: Draw) => {
    // Swarm testing: each walk has its own weights. With even odds, nothing would happen five times in a row.
    const own = mix.flatMap((does) => Array<Name>(draw.pick([1, 1, 2, 6])).fill(does));
    const moves = Array.from({ length }, () => moveFrom(own, draw));
    return last === undefined ? moves : [...moves, moveFrom([last], draw)];
  };
  walks(count, movesOf, (moves, nth) => walk(begin(drawFor(`world ${nth}`)), moves));
}

/** Plays the moves of one walk. */
export function walk<Name extends string>(
  world: WalkMoves<Name>,
  moves: readonly WalkMove<Name>[],
): void {
  for (const { does, seed } of moves) world[does](drawFor('move', seed));
}

/** Walks for `given`, which generates and shrinks them itself. */
export function listOfMoves<Name extends string>(maxLength: number, mix: readonly Name[]) {
  return listOf(
    maxLength,
    (draw) => moveFrom(mix, draw),
    ({ does }) => does,
  );
}

function moveFrom<Name extends string>(mix: readonly Name[], draw: Draw): WalkMove<Name> {
  return { does: draw.pick(mix), seed: draw.integer(0, 2 ** 30) };
}

/** The same items in a random order. */
export function shuffled<T>(items: readonly T[], draw: Draw): readonly T[] {
  const all: T[] = [];
  for (const item of items) all.splice(draw.integer(0, all.length), 0, item);
  return all;
}
