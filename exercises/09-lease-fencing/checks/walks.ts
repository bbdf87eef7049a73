import type { Draw } from '#harness';

/**
 * Plays random lists of moves, the same ones for everyone. If one breaks a promise, it's played again without the
 * moves that it doesn't need. So `play` has to skip a move that's impossible.
 */
export function walks<Move>(
  count: number,
  movesOf: (draw: Draw) => readonly Move[],
  play: (moves: readonly Move[], nth: number) => void,
): void {
  const draw = seeded();
  for (let nth = 0; nth < count; nth++) {
    const fails = (moves: readonly Move[]) => breachIn(() => play(moves, nth));
    const moves = movesOf(draw);
    const broken = fails(moves);
    if (broken === undefined) continue;
    play(shortest(moves, fails), nth);
    throw broken;
  }
}

function breachIn(run: () => void): Error | undefined {
  try {
    return void run();
  } catch (error) {
    if (error instanceof Error && error.name === 'Broken') return error;
    throw error;
  }
}

function shortest<Move>(
  all: readonly Move[],
  fails: (moves: readonly Move[]) => Error | undefined,
): readonly Move[] {
  let moves = all;
  for (const size of [32, 8, 3, 1, 2, 1]) {
    for (let from = moves.length - size; from >= 0; from -= size) {
      const fewer = moves.toSpliced(from, size);
      if (fails(fewer)) moves = fewer;
    }
  }
  return moves;
}

/** Park and Miller's generator. Its products stay exact, so all machines draw the same. */
function seeded(): Draw {
  const modulus = 2 ** 31 - 1;
  let state = 2024;
  const integer = (min: number, max: number): number => {
    state = (state * 48_271) % modulus;
    return min + Math.floor((state / modulus) * (max - min + 1));
  };
  return {
    integer,
    pick: (choices) => choices[integer(0, choices.length - 1)]!,
    chance: (oneIn) => integer(1, oneIn) === 1,
  };
}
