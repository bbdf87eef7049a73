// Passes the instructor's moves in a game on to the public screens, which may be on other computers. The instructor's
// own two windows don't need it (see browser/stage/game-mirror.ts).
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

export class GameRelay {
  readonly #plan: DayPlan;
  /** Where each game was left, by its path. */
  readonly #hashes = new Map<string, string>();
  readonly #screens = new Set<(news: GameNews) => void>();

  constructor(plan: DayPlan) {
    this.#plan = plan;
  }

  /** Tells a screen where the games are, and then each move. Returns a function that ends the calls. */
  watch(screen: (news: GameNews) => void): () => void {
    for (const [path, hash] of this.#hashes) screen({ path, hash });
    this.#screens.add(screen);
    return () => void this.#screens.delete(screen);
  }

  /** Passes on what one of the instructor's windows has sent. Returns false if that's no news of a page in the plan. */
  pass(sent: unknown): boolean {
    const { success, output: news } = v.safeParse(GameNews, sent);
    const { stops, others } = this.#plan;
    const paths = [...stops, ...others].flatMap(({ shown }) => ('path' in shown ? shown.path : []));
    if (!success || !paths.includes(news.path)) return false;
    this.#hashes.set(news.path, news.hash);
    for (const screen of this.#screens) screen(news);
    return true;
  }
}
