// What the browser stores of a player of "Catch the bugs": the best run, and the titles of all bugs that any run has
// caught (the collection).
import * as v from 'valibot';
import { kataStore } from '../../../web/storage.ts';
import { exercise } from './case.ts';

export type Best = v.InferOutput<typeof Best>;
const Best = v.object({
  bugs: v.number(),
  rows: v.number(),
  /** The hash of the run's address, which has its schedule. */
  hash: v.pipe(v.string(), v.startsWith('#')),
});

const BEST = `catch:${exercise.title}`;
const COLLECTION = `catch:${exercise.title}:caught`;

export function readBestRun(): Best | undefined {
  return kataStore.getJson(BEST, Best);
}

/**
 * Stores a run if it beats the best one: it catches more bugs, or as many with fewer rows. If it is the stored run, its
 * count is updated, because the bugs may have changed.
 */
export function keepBest(now: Best): void {
  const old = readBestRun() ?? { bugs: 0, rows: 0, hash: '' };
  const isBetter = now.bugs > old.bugs || (now.bugs === old.bugs && now.rows < old.rows);
  if (isBetter || now.hash === old.hash) kataStore.setJson(BEST, now);
}

export function collection(): ReadonlySet<string> {
  return new Set(kataStore.getJson(COLLECTION, v.array(v.string())));
}

export function addTrophies(titles: readonly string[]): void {
  kataStore.setJson(COLLECTION, [...new Set([...collection(), ...titles])]);
}
