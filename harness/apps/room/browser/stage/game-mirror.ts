// Keeps a game alike on the projector and on the instructor's page. As with a lab on a slide, each window runs a copy
// of its own, and tells the other on a BroadcastChannel which control was used. That also covers hints and replays,
// which a game's address doesn't have. The address is stored as well, for a copy that opens later. A public screen hears
// the same news through the room's server.
import {
  GAME_INPUT_EVENT,
  GAME_REPEAT_EVENT,
  GAME_SHOWN_EVENT,
} from '../../../../web/game/game-events.ts';
import type { GameNews } from '../../screen-relay.ts';
import { shared } from '../shared-values.ts';

/** Whether a path of the day's plan opens "Break it", in an exercise or in an outage. */
export function isGamePath(path: string): boolean {
  return /#[^/]+\/break(\/|$)/.test(path);
}

export class GameMirror {
  /** Whether somebody plays in this copy. Only that copy speaks, or the two would answer each other forever. */
  isInUse = false;
  readonly #frame: HTMLIFrameElement;
  readonly #otherWindows: BroadcastChannel;
  #path = '';
  /** News is followed in order, even if the game has to load or to finish a move first. */
  #followed = Promise.resolve();

  /** Copies find each other by the frame's name. Browsers keep channels and storage within one host and port. */
  constructor(frame: HTMLIFrameElement) {
    this.#frame = frame;
    this.#otherWindows = new BroadcastChannel(`${frame.name}, games`);
    this.#otherWindows.addEventListener('message', ({ data }: MessageEvent<GameNews>) =>
      this.#hear(data),
    );
    shared.watchGames((news) => this.#hear(news));
    frame.addEventListener('load', () => this.#listen());
  }

  /** Follows the game at this path from now on, and returns the address at which it was left. */
  open(path: string): string {
    this.#path = path;
    this.isInUse = false;
    const hash = shared.store.get(path);
    return hash === undefined ? path : path.replace(/#.*/, () => hash);
  }

  #hear(news: GameNews): void {
    if (news.path !== this.#path) return;
    this.isInUse = false;
    this.#followed = this.#followed.then(() => this.#follow(news));
  }

  #listen(): void {
    const inside = this.#inside;
    if (inside === undefined) return;
    for (const type of ['pointerdown', 'keydown', 'click'])
      inside.addEventListener(type, () => (this.isInUse = true), { capture: true });
    inside.addEventListener(GAME_INPUT_EVENT, (event) => {
      // The other copy may have finished the last move already, and would play what this one drops.
      if (isBusy(inside)) event.preventDefault();
      else this.#tell({ hash: inside.location.hash, input: (event as CustomEvent).detail });
    });
    inside.addEventListener(GAME_SHOWN_EVENT, () => this.#keep(inside.location.hash));
    inside.addEventListener('hashchange', () => {
      this.#keep(inside.location.hash);
      this.#tell({ hash: inside.location.hash });
    });
  }

  #tell(news: Omit<GameNews, 'path'>): void {
    if (!this.#isPlayedHere) return;
    this.#otherWindows.postMessage({ ...news, path: this.#path });
    shared.sendGame({ ...news, path: this.#path });
  }

  #keep(hash: string): void {
    if (!this.#isPlayedHere) return;
    shared.store.set(this.#path, hash);
    shared.sendGame({ path: this.#path, hash, isResult: true });
  }

  async #follow({ path, hash, input }: GameNews): Promise<void> {
    const inside = await this.#waitFor((page) => !isBusy(page));
    if (inside === undefined || path !== this.#path) return;
    if (inside.location.hash !== hash) {
      const left = findDrawnGame(inside);
      inside.location.replace(new URL(hash, inside.location.href));
      await this.#waitFor(() => !left?.isConnected);
    }
    if (input === undefined) return;
    await this.#waitFor((page) => findDrawnGame(page) !== null && !isBusy(page));
    if (path === this.#path)
      findDrawnGame(inside)?.dispatchEvent(new CustomEvent(GAME_REPEAT_EVENT, { detail: input }));
  }

  /** Resolves with the frame's window once its page has loaded and is ready, or with undefined if that takes too long. */
  async #waitFor(isReady: (inside: Window) => boolean): Promise<Window | undefined> {
    const deadline = performance.now() + PATIENCE_MS;
    while (performance.now() < deadline) {
      const inside = this.#inside;
      const isLoaded = inside?.location.hash && inside.document.readyState === 'complete';
      if (isLoaded && isReady(inside)) return inside;
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
    return undefined;
  }

  get #isPlayedHere(): boolean {
    return this.isInUse && isGamePath(this.#path);
  }

  /** Undefined while the frame has the browser's own error page. */
  get #inside(): Window | undefined {
    return this.#frame.contentDocument?.defaultView ?? undefined;
  }
}

/** Whether the game's worker is playing a move. */
function isBusy(inside: Window): boolean {
  return inside.document.querySelector('[aria-busy=true] .game-screen') !== null;
}

function findDrawnGame(inside: Window): Element | null {
  return inside.document.querySelector('.game-screen:has(.game-heading:not(:empty))');
}

/** Long enough for a busy laptop to load a game. After that, the next move brings the copy up to date. */
const PATIENCE_MS = 30_000;
const POLL_MS = 20;
