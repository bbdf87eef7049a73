import { forgetOtherProjectors, PROJECTOR_FRAME } from '../../../../web/storage.ts';
import { roomPath } from '../follow.ts';
import { GameMirror, isGamePath } from './game-mirror.ts';

/** One of the room's built pages in an iframe. It's kept while it's out of sight, so that Back finds a game as it was. */
export class StageFrame {
  readonly element = document.createElement('iframe');
  /** Resolves once the latest attempt to load the page has ended, whether it worked or not. */
  loaded: Promise<void>;
  /** What to show instead of the page, as long as that isn't there. */
  excuse: string | undefined = BEING_BUILT;
  readonly #mirror: GameMirror | undefined;
  #path: string;
  #isUnreachable = false;

  constructor(host: HTMLElement, kind: 'deck' | 'page', path: string) {
    this.#path = path;
    Object.assign(this.element, {
      className: `stage-${kind}`,
      title: kind === 'deck' ? 'The slides' : 'The kata',
      name: PROJECTOR_FRAME + roomPath(),
      // In full screen, it would cover whatever comes next.
      allow: "fullscreen 'none'",
      inert: true,
    });
    // The deck loads with its window, so only a window whose day still exists deletes anything.
    if (kind === 'deck') forgetOtherProjectors(this.element.name);
    this.#mirror = kind === 'page' ? new GameMirror(this.element) : undefined;
    this.element.src = this.#resume();
    this.loaded = this.#waitForLoad();
    host.append(this.element);
  }

  /** The place that the day's plan names. A game may have gone on from there. */
  get path(): string {
    return this.#path;
  }

  /** Whether a link has led from the game to the editor or a lesson, whose controls aren't mirrored. */
  get hasLeftGame(): boolean {
    return isGamePath(this.#path) && !isGamePath(this.hash);
  }

  /** Where the page is now. */
  get hash(): string {
    return this.element.contentDocument?.location?.hash ?? '';
  }

  /** Goes to another place in the same file, which needs no server. */
  async goTo(path: string): Promise<void> {
    if (path === this.#path) return;
    this.#path = path;
    const address = this.#resume();
    await this.loaded;
    if (this.excuse === undefined) this.element.contentWindow?.location.replace(address);
  }

  /** Loads the page again if the room was down at the last attempt. Returns whether it does. */
  retry(): boolean {
    if (!this.#isUnreachable) return false;
    this.#isUnreachable = false;
    // An iframe loads afresh when it's inserted, whereas the same address with a `#` would only scroll it.
    const host = this.element.parentElement;
    this.element.remove();
    this.element.src = this.#resume();
    this.loaded = this.#waitForLoad();
    host?.append(this.element);
    return true;
  }

  /** Keeps a page that nobody has touched from taking the focus, as a game does when it opens. */
  refuseUnaskedFocus(): void {
    let isTabbing = false;
    for (const type of ['keydown', 'pointerdown'])
      addEventListener(type, (event) => (isTabbing = (event as KeyboardEvent).key === 'Tab'));
    this.element.addEventListener('load', () =>
      this.element.contentDocument?.addEventListener('focusin', () => {
        if (isTabbing || this.#mirror?.isInUse) return;
        this.element.blur();
        window.focus();
      }),
    );
  }

  markUnreachable(): void {
    this.#isUnreachable = true;
    this.excuse = UNREACHABLE;
  }

  /** The address to load, with the moves that have been made at this path. */
  #resume(): string {
    return this.#mirror?.open(this.#path) ?? this.#path;
  }

  async #waitForLoad(): Promise<void> {
    await new Promise((resolve) => this.element.addEventListener('load', resolve, { once: true }));
    const page = this.element.contentDocument;
    // The browser's own error page has another origin, and the room gives its reasons as plain text.
    if (page === null) this.markUnreachable();
    else this.excuse = page.contentType === 'text/plain' ? page.body.textContent : undefined;
  }
}

const BEING_BUILT = 'One moment, the room is preparing this page.';
const UNREACHABLE = 'This page opens as soon as the room is running again.';
