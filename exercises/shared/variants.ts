import { VALUES, type Values } from '#harness';

/**
 * One way to play a schedule. What people draw is benign: no process restarts twice, no number reaches 10, and values
 * look harmless. So each schedule is played in all variants, and has to come out the same.
 */
export interface Variant {
  /** The values behind the letters of the schedule. */
  readonly values: Values;
  /** Whether the cells of a row happen from right to left. */
  readonly isBackwards: boolean;
  /** Whether a process that restarts crashes again at once. */
  readonly restartsTwice: boolean;
  /** How far counters have got before the schedule begins: terms, ballots, versions, entries or requests. */
  readonly before: number;
}

/**
 * All variants, first the one as drawn. Counters that begin at 8 or 98 soon gain a digit, which breaks comparing as
 * text.
 */
export const VARIANTS: readonly Variant[] = VALUES.map((values, i) => ({
  values,
  isBackwards: i % 2 === 1,
  restartsTwice: i % 3 === 1,
  before: [0, 8, 0, 98][i % 4] as number,
}));

/**
 * Sizes that ordinary use reaches, and no schedule does. Each is just past the limits that people give their batches,
 * buffers, caches and back-offs. One run of each size is enough, so an exercise plays it once.
 */
export const LARGE = {
  /** Things at once, or one after the other: entries, requests, versions, clients. Past 1,000 and 1,024. */
  many: 1_100,
  /** Characters of one value. Past a block of 8 KB. */
  characters: 9_000,
  /** Failures in the life of one process, with successes in between. */
  setbacks: 40,
  /** Nothing happens for this long. Past a minute. */
  quietMs: 100_000,
  /** A clock that shows the date, as real ones do. Past 32 bits. */
  clockMs: 1_800_000_000_000,
} as const;

/** The sets of `VALUES`, for words other than x, y and z. In the first set, each word stands for itself. */
export function valuesFor(...words: readonly string[]): readonly Values[] {
  return VALUES.map((values, i) =>
    Object.fromEntries(
      words.map((word, at) => [word, i === 0 ? word : (Object.values(values)[at] ?? null)]),
    ),
  );
}
