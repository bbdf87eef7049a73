import type { Outcome } from '../../engine/guarantee/judge.ts';
import { progressText } from '../../engine/story/progress.ts';
import type { PoolOptions } from './worker-pool.ts';

export interface LevelOptions extends PoolOptions {
  /** For a project, which takes seconds: gets a sentence about the level that's being judged. */
  readonly onProgress?: ((sentence: string) => void) | undefined;
}

/**
 * The pool's options for a project. Its levels begin in their order, and each is reported once all before it are. So the
 * first red one that's reported is the first of the result, too. This reports that the first level has begun.
 */
export function levelByLevel(
  ids: readonly string[],
  { onJudged, onProgress, signal }: LevelOptions,
): PoolOptions {
  const known = new Map<string | undefined, Outcome>();
  let next = 0;
  const report = () => {
    for (; known.has(ids[next]); next++) onJudged?.(known.get(ids[next]) as Outcome);
    if (next < ids.length) onProgress?.(progressText(ids, next));
  };
  report();
  return {
    signal,
    onJudged(outcome) {
      known.set(outcome.id, outcome);
      report();
    },
  };
}
