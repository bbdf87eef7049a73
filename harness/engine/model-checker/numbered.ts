import { Identities } from './identities.ts';

/**
 * Speeds up a monitor whose state is a large object. It wraps the monitor's `start` and `next`, so that the model
 * checker only sees a number for each state. Otherwise the checker would compare the whole state after each event, and
 * freeze it, which slows every invariant down. Here, only the variables that an event has replaced are compared.
 */
export function numbered<S extends object, Rest extends unknown[]>(
  start: S,
  next: (state: S, ...rest: Rest) => S,
) {
  const identities = new Identities();
  const keys = Object.keys(start) as (keyof S)[];
  const known = new Map<number, { state: S; parts: readonly number[] }>();
  const numberOf = (state: S, parts: readonly number[]) => {
    const number = identities.ofAll(parts);
    if (!known.has(number)) known.set(number, { state, parts });
    return number;
  };
  return {
    start: numberOf(
      start,
      keys.map((key) => identities.of(start[key])),
    ),
    next(number: number, ...rest: Rest): number {
      const old = known.get(number)!;
      const state = next(old.state, ...rest);
      if (state === old.state) return number;
      const partOf = (key: keyof S, i: number) =>
        state[key] === old.state[key] ? old.parts[i]! : identities.of(state[key]);
      return numberOf(state, keys.map(partOf));
    },
  };
}
