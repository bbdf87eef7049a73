// The points and the tick of an exercise. They're stored with a digest of the code that earned them, so they count for
// as long as the visitor has that code, and never for other code.
import * as v from 'valibot';
import { digestText } from '../../../../engine/text/digest.ts';
import { kataStore, type PrefixedStorage } from '../../../../web/storage.ts';
import { FiniteNumber } from '../../../../teaching/attempt/parse-json.ts';

export type EarnedScore = v.InferOutput<typeof EarnedScore>;
export const EarnedScore = v.object({
  points: FiniteNumber,
  isGreen: v.boolean(),
  digest: v.string(),
});

export type Score = Omit<EarnedScore, 'digest'>;

/** What the tests have given to the visitor's present code. Undefined if they haven't finished with that code. */
export function earnedScoreOf(id: string, store: PrefixedStorage): EarnedScore | undefined {
  const score = store.getJson(`${id}:score`, EarnedScore);
  return score?.digest === digestText(store.get(id) ?? '') ? score : undefined;
}

/** Stores a score, unless the code that earned it is no longer the visitor's. */
export function keepScore(id: string, score: EarnedScore, store: PrefixedStorage): void {
  if (score.digest === digestText(store.get(id) ?? '')) store.setJson(`${id}:score`, score);
}

/** The score to show. One that version 0.15.0 or earlier has stored has no digest, and counts until its code changes. */
export function scoreOf(id: string, store = kataStore): Score | undefined {
  const { inherited } = store;
  const earned = earnedScoreOf(id, store);
  if (earned || inherited === undefined || inherited.get(id) !== store.get(id)) return earned;
  const [points, done] = [inherited.get(`${id}:points`), inherited.get(`${id}:done`)];
  return (points ?? done)
    ? { points: Number(points) || 0, isGreen: done !== undefined }
    : undefined;
}

/** Whether the visitor's present code for an exercise is green. */
export function isDone(id: string): boolean {
  return scoreOf(id)?.isGreen === true;
}
