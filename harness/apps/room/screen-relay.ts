// Passes on to the public screens, which may be on other computers, what the instructor does within a stop: each move
// in a game, and each value that their two windows share, such as typed code (see browser/shared-values.ts).
import * as v from 'valibot';
import type { DayPlan } from './plan/stop.ts';

/** What a copy of a game tells the others when somebody plays, or follows a link. */
export type GameNews = v.InferOutput<typeof GameNews>;
const GameNews = v.object({
  /** The page's path in the day's plan. */
  path: v.string(),
  /** Where the copy is, before `input`. A copy that has missed something goes there first. */
  hash: v.pipe(v.string(), v.startsWith('#')),
  input: v.optional(v.object({ kind: v.picklist(['move', 'button']), name: v.string() })),
  /** A move has led to `hash`. That's only for a copy that opens later, because the others are repeating the move. */
  isResult: v.optional(v.boolean()),
});

/** A value in the projector's storage. */
const SharedValue = v.object({ name: v.string(), text: v.string() });

export type ScreenNews = v.InferOutput<typeof ScreenNews>;
const ScreenNews = v.union([GameNews, SharedValue]);

export class ScreenRelay {
  readonly #plan: DayPlan;
  readonly #hidesSolutions: boolean;
  /** What a screen that opens later has to know: where each game was left, and each value. */
  readonly #latest = new Map<string, ScreenNews>();
  readonly #screens = new Set<(news: ScreenNews) => void>();

  /** @param hidesSolutions Of the values, only the blanking is passed on, because typed code may be a solution. */
  constructor(plan: DayPlan, hidesSolutions: boolean) {
    [this.#plan, this.#hidesSolutions] = [plan, hidesSolutions];
  }

  get screenCount(): number {
    return this.#screens.size;
  }

  /** Tells a screen how things are, and then each change. Returns a function that ends the calls. */
  watch(screen: (news: ScreenNews) => void): () => void {
    for (const news of this.#latest.values()) screen(news);
    this.#screens.add(screen);
    return () => void this.#screens.delete(screen);
  }

  /** Takes what one of the instructor's windows has sent. Returns false if that's neither a value nor news of a page in the plan. */
  pass(sent: unknown): boolean {
    const { success, output: news } = v.safeParse(ScreenNews, sent);
    if (!success) return false;
    if ('name' in news) {
      if (this.#hidesSolutions && news.name !== BLANKED) return true;
      this.#latest.set(news.name, news);
    } else {
      const { stops, others } = this.#plan;
      if (![...stops, ...others].some(({ shown }) => 'path' in shown && shown.path === news.path))
        return false;
      // A link that was shared from the editor has its code after a `=`.
      if (this.#hidesSolutions && news.hash.includes('=')) return true;
      this.#latest.set(news.path, { path: news.path, hash: news.hash });
    }
    for (const screen of this.#screens) screen(news);
    return true;
  }
}

/** The name of the value that blanks the projector. */
export const BLANKED = 'blanked';
