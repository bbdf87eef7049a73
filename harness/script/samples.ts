import type { Draw } from '../faults/lists.ts';
import { Broken } from '../guarantee/verdict.ts';
import { RandomStream } from '../world/random.ts';
import { running } from '../world/rules.ts';

/** Random choices for an example. The same name gives the same choices, whatever the seed is. */
export function drawFor(name: string): Draw {
  const stream = new RandomStream(1, name);
  const integer = (min: number, max: number) =>
    min + Math.floor(stream.fraction() * (max - min + 1));
  return {
    integer,
    pick: <T>(choices: readonly T[]) => choices[integer(0, choices.length - 1)] as T,
    chance: (oneIn) => integer(1, oneIn) === 1,
  };
}

/** The same items in a random order. */
export function shuffled<T>(items: readonly T[], draw: Draw): readonly T[] {
  const all: T[] = [];
  for (const item of items) all.splice(draw.integer(0, all.length), 0, item);
  return all;
}

/**
 * Checks a list. If that fails, the story is about a part of the list from which no item can be left out.
 * `given` does this for a whole guarantee, but an example has to play its figure first.
 *
 * @throws Broken
 */
export function checkShortest<T>(items: readonly T[], check: (items: readonly T[]) => void): void {
  let last: Broken | undefined;
  const breaks = (some: readonly T[]): boolean => {
    // The limit on loops is for one input, not for hundreds.
    running.turns = 0;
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
