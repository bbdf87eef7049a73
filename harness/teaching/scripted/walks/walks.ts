// A walk is a random list of moves, such as "a peer asks for a vote" or "the server restarts", which an exercise
// generates and plays itself. This file runs many walks from a fixed seed, and shrinks the first that fails. It doesn't
// use fast-check, so an `example` can call it after its drawn schedule.
import { dropChunks } from '../../../engine/faults/delta-debugging.ts';
import { type Draw, drawWith } from '../../../engine/faults/lists.ts';
import { isObjection } from '../../../engine/checks/verdict.ts';
import { RandomStream } from '../../../engine/simulator/random.ts';
import { beginCase } from '../../../engine/simulator/redirect-console.ts';
import { settings } from '../../../engine/simulator/run-settings.ts';
import { beginInput } from '../../../engine/simulator/runaway.ts';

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
  forEachWalk('walks', count, (draw, nth) =>
    checkShortest(movesOf(draw, nth), (moves) => play(moves, nth)),
  );
}

/** Calls `check` for `count` walks, unless the judge has asked for fewer. All draw from the stream with this name. */
export function forEachWalk(
  streamName: string,
  count: number,
  check: (draw: Draw, nth: number) => void,
): void {
  const draw = drawFor(streamName);
  for (let nth = 0; nth < Math.min(count, settings.maxWalks ?? count); nth++) check(draw, nth);
}

/**
 * Checks something at a large size. If that fails, it bisects to a size at which it begins to fail.
 *
 * @throws Broken
 */
export function checkSmallest(size: number, check: (size: number) => void): void {
  const failureAt = (tried: number) => failureOf(() => check(tried));
  const first = failureAt(size);
  if (first === undefined) return;
  if (settings.skipsStory) throw first;
  let good = -1;
  let bad = size;
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    if (failureAt(middle)) bad = middle;
    else good = middle;
  }
  throw failureAt(bad) ?? first;
}

/**
 * Runs a check, and returns its failure, if any. A report shows the logs and calls of the latest try, so whoever
 * shrinks has to try the final result once more.
 */
function failureOf(check: () => void): Error | undefined {
  beginInput();
  beginCase();
  try {
    return void check();
  } catch (error) {
    if (isObjection(error)) return error;
    throw error;
  }
}

/**
 * Checks a list. If that fails, it shrinks the list until no item can be left out, and throws that list's failure.
 * `given` does the same for a whole guarantee, but an `example` has to play its drawn schedule first.
 *
 * @throws Broken
 */
export function checkShortest<T>(items: readonly T[], check: (items: readonly T[]) => void): void {
  const breaks = (some: readonly T[]) => failureOf(() => check(some));
  const first = breaks(items);
  if (first === undefined) return;
  if (settings.skipsStory) throw first;
  let rest = items;
  for (let size = Math.max(1, items.length), isOver = false; !isOver; size = Math.ceil(size / 2)) {
    const { length } = rest;
    rest = dropChunks(rest, size, (fewer) => breaks(fewer) !== undefined);
    isOver = size <= 1 && rest.length === length;
  }
  throw breaks(rest) ?? first;
}
