import { type Draw, drawWith } from '../../faults/lists.ts';
import { Broken } from '../../guarantee/verdict.ts';
import { RandomStream } from '../../simulator/random.ts';
import { settings } from '../../simulator/run-settings.ts';
import { beginInput } from '../../simulator/runaway.ts';

/** Random choices that only depend on their arguments. Without a seed, it's the one that `--seed` chose. */
export function drawFor(name: string, seed = settings.walkSeed): Draw {
  const stream = new RandomStream(seed, name);
  return drawWith((min, max) => min + Math.floor(stream.fraction() * (max - min + 1)));
}

/**
 * Model-based tests: plays random lists of moves, usually against one process. Stub peers reach states that a cluster
 * rarely does. A failing walk is shrunk, so `play` has to skip a move that's impossible.
 *
 * @throws Broken
 */
export function walks<Move>(
  count: number,
  movesOf: (draw: Draw, nth: number) => readonly Move[],
  play: (moves: readonly Move[], nth: number) => void,
): void {
  const draw = drawFor('walks');
  for (let nth = 0; nth < count; nth++)
    checkShortest(movesOf(draw, nth), (moves) => play(moves, nth));
}

/**
 * Checks something at a large size. If that fails, it bisects to a size at which it begins to fail.
 *
 * @throws Broken
 */
export function checkSmallest(size: number, check: (size: number) => void): void {
  let last: Broken | undefined;
  for (
    let [good, next] = [-1, size], bad = size;
    next > good;
    next = Math.floor((good + bad) / 2)
  ) {
    beginInput();
    try {
      check(next);
      good = next;
    } catch (error) {
      if (!(error instanceof Broken)) throw error;
      [last, bad] = [error, next];
    }
  }
  if (last !== undefined) throw last;
}

/** The same items in a random order. */
export function shuffled<T>(items: readonly T[], draw: Draw): readonly T[] {
  const all: T[] = [];
  for (const item of items) all.splice(draw.integer(0, all.length), 0, item);
  return all;
}

/**
 * Checks a list. If that fails, it shrinks the list until no item can be left out. `given` does this for a whole
 * guarantee, but an example has to play its figure first.
 *
 * @throws Broken
 */
export function checkShortest<T>(items: readonly T[], check: (items: readonly T[]) => void): void {
  let last: Broken | undefined;
  const breaks = (some: readonly T[]): boolean => {
    beginInput();
    try {
      check(some);
      return false;
    } catch (error) {
      if (!(error instanceof Broken)) throw error;
      last = error;
      return true;
    }
  };
  if (!breaks(items)) return;
  let rest = items;
  for (let size = Math.max(1, items.length), isOver = false; !isOver; size = Math.ceil(size / 2)) {
    const { length } = rest;
    for (let at = length - size; at >= 0; at -= size) {
      const fewer = rest.toSpliced(at, size);
      if (breaks(fewer)) rest = fewer;
    }
    isOver = size <= 1 && rest.length === length;
  }
  throw last;
}
