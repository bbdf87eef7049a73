// Passes the instructor's moves in a game on to the public screens, which may be on other computers. The instructor's
// own two windows don't need it (see browser/stage/game-mirror.ts).
import type { GameInput } from '../../web/game/game-events.ts';
import type { DayPlan } from './plan/stop.ts';

/** What a copy of a game tells the others when somebody plays, or follows a link. */
export interface GameNews {
  /** The page's path in the day's plan. */
  readonly path: string;
  /** Where the copy is, before `input`. A copy that has missed something goes there first. */
  readonly hash: string;
  readonly input?: GameInput | undefined;
  /** A move has led to `hash`. That's only for a copy that opens later, because the others are repeating the move. */
  readonly isResult?: boolean;
}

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
    const news = readGameNews(sent);
    const { stops, others } = this.#plan;
    const paths = [...stops, ...others].flatMap(({ shown }) => ('path' in shown ? shown.path : []));
    if (news === undefined || !paths.includes(news.path)) return false;
    this.#hashes.set(news.path, news.hash);
    for (const screen of this.#screens) screen(news);
    return true;
  }
}

function readGameNews(sent: unknown): GameNews | undefined {
  const { path, hash, input, isResult } = (sent ?? {}) as Partial<Record<keyof GameNews, unknown>>;
  if (typeof path !== 'string' || typeof hash !== 'string' || !hash.startsWith('#'))
    return undefined;
  if (input === undefined) return { path, hash, isResult: isResult === true };
  const { kind, name } = (input ?? {}) as Partial<Record<keyof GameInput, unknown>>;
  const isInput = (kind === 'move' || kind === 'button') && typeof name === 'string';
  return isInput ? { path, hash, input: { kind, name } } : undefined;
}
