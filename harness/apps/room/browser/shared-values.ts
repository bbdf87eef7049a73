// What the class sees besides the day's position: typed code, a lab's settings, and whether the projector is blank. All
// of it is in the projector's storage, which the instructor's two windows and their frames share. Those windows also
// send each value to the server, and a public screen puts what it hears into its own storage. So the kata in its frame
// follows the typing as it would follow another tab.
import { openProjectorStore, PROJECTOR_FRAME } from '../../../web/storage.ts';
import { post } from '../member.ts';
import type { GameNews, ScreenNews } from '../screen-relay.ts';
import { followEvents, mayLead, roomPath } from './follow.ts';

class SharedValues {
  readonly store = openProjectorStore(PROJECTOR_FRAME + roomPath());
  readonly #watchers: (() => void)[] = [];
  readonly #games: ((news: GameNews) => void)[] = [];
  /** The names of the values that wait to be sent. Fast typing thus makes fewer requests, and not a longer queue. */
  readonly #unsent = new Set<string>();
  /** Only one request is in flight at a time, so that no news can overtake another. */
  #posted: Promise<unknown> = Promise.resolve();

  constructor() {
    this.store.onOtherTab((name) => this.#announce(name));
    if (mayLead()) this.remindServer();
    else followEvents<ScreenNews>(`${roomPath()}/games`, (news) => this.#hear(news));
  }

  get(name: string): string {
    return this.store.get(name) ?? '';
  }

  set(name: string, text: string): void {
    if (text === this.store.get(name)) return;
    this.store.set(name, text);
    this.#announce(name);
  }

  /** Calls the watcher whenever a value has changed. */
  watch(watcher: () => void): void {
    this.#watchers.push(watcher);
  }

  /** On a public screen, passes on each move that the instructor makes in a game. */
  watchGames(hear: (news: GameNews) => void): void {
    this.#games.push(hear);
  }

  sendGame(news: GameNews): void {
    this.#send(() => news);
  }

  /** Sends everything, because a server that has started again knows nothing. */
  remindServer(): void {
    for (const name of this.store.names()) {
      if (isGame(name)) this.#send(() => ({ path: name, hash: this.get(name) }));
      else this.#sendValue(name);
    }
  }

  #hear(news: ScreenNews): void {
    if ('name' in news) return this.set(news.name, news.text);
    this.store.set(news.path, news.hash);
    if (!news.isResult) for (const hear of this.#games) hear(news);
  }

  #announce(name: string): void {
    if (!isGame(name)) this.#sendValue(name);
    for (const watcher of this.#watchers) watcher();
  }

  #sendValue(name: string): void {
    if (!mayLead() || this.#unsent.has(name)) return;
    this.#unsent.add(name);
    this.#send(() => {
      this.#unsent.delete(name);
      return { name, text: this.get(name) };
    });
  }

  #send(read: () => ScreenNews): void {
    if (mayLead()) this.#posted = this.#posted.then(() => post(`${roomPath()}/games`, read()));
  }
}

/** A game's address is stored under its path. stage/game-mirror.ts sends that together with the moves. */
function isGame(name: string): boolean {
  return name.startsWith('/');
}

export const shared = new SharedValues();
