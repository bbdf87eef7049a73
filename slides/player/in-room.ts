// The slides inside a room, which decides what they show. They have no keys and no speaker view of their own there.
// All decks are in this script, so another one opens without a reload, even while the room's server is down.
import type { RevealApi, RevealConfig } from 'reveal.js';
import * as v from 'valibot';
import { parseJson } from '../../harness/teaching/attempt/parse-json.ts';
import { element } from '../../harness/web/dom.ts';
import type { DeckPlace, RoomPlayer, SlideCountdown } from '../../harness/web/room-player.ts';
import { drawCountdown, removeCountdown } from './countdown.ts';
import { createReveal } from './create-reveal.ts';
import { decks } from './decks.ts';
import { createLayoutPlugin } from './layouts.ts';
import { LabState, listLabs, waitForLabs } from './live-lab.ts';

export class SteeredDecks implements RoomPlayer {
  readonly #emptyDeck = element('deck').cloneNode(true);
  #open: { readonly name: string; readonly reveal: RevealApi } | undefined;

  async show(
    { deck, slide, question, minutes }: DeckPlace,
    fragment: number | 'last',
  ): Promise<number> {
    const reveal = this.#open?.name === deck ? this.#open.reveal : await this.#openDeck(deck);
    const section = reveal.getSlides()[slide];
    if (section === undefined) throw new Error(`The deck ${deck} has no slide ${slide + 1}.`);
    if (minutes !== undefined) replaceMinutes(section, minutes);
    const { h, v: below } = reveal.getIndices(section);
    reveal.syncFragments(section);
    const count = countFragments(section);
    const wanted = question === undefined ? fragment : question - 1;
    const revealed = wanted === 'last' ? count : Math.min(wanted, count);
    // reveal.js takes the index of the last visible fragment.
    reveal.slide(h, below ?? 0, revealed - 1);
    return question === undefined ? count : 0;
  }

  hasLab(): boolean {
    return this.#listShownLabs().length > 0;
  }

  readLabs(): string {
    return JSON.stringify(this.#listShownLabs().map(({ state }) => state));
  }

  showLabs(text: string): void {
    for (const state of parseJson(text, v.array(LabState)).value ?? [])
      for (const lab of this.#listShownLabs()) lab.follow(state);
  }

  hasOpenRun(): boolean {
    const elements = this.#open?.reveal.getCurrentSlide()?.querySelectorAll('*') ?? [];
    return [...elements].some(({ shadowRoot }) => shadowRoot?.querySelector('space-time'));
  }

  countDown(countdown: SlideCountdown | undefined): boolean {
    removeCountdown();
    const slide = this.#open?.reveal.getCurrentSlide();
    return slide !== undefined && countdown !== undefined && drawCountdown(slide, countdown);
  }

  #listShownLabs(): ReturnType<typeof listLabs> {
    const slide = this.#open?.reveal.getCurrentSlide();
    return listLabs().filter((lab) => slide?.contains(lab));
  }

  async #openDeck(name: string): Promise<RevealApi> {
    const deck = decks.find((each) => each.name === name);
    if (deck === undefined) throw new Error(`There is no deck named ${name}.`);
    this.#open?.reveal.destroy();
    this.#open = undefined;
    element('deck').replaceWith(this.#emptyDeck.cloneNode(true));
    element('deck').classList.add('in-room');
    const reveal = createReveal(deck, { ...STEERED, plugins: [createLayoutPlugin(false)] });
    await reveal.initialize();
    await waitForLabs();
    // A source would otherwise open in the place of the slides.
    for (const link of document.querySelectorAll('a')) link.target = '_blank';
    this.#open = { name, reveal };
    // Tests look at the slides through this global, as they do outside a room.
    Object.assign(globalThis, { reveal });
    return reveal;
  }
}

/** The minutes for writing are in the slide's heading, unless the layout `your-turn` has moved them below it. */
function replaceMinutes(slide: HTMLElement, minutes: number): void {
  slide.querySelector('.minutes > b')?.replaceChildren(String(minutes));
  const heading = slide.querySelector('h2');
  if (heading)
    heading.innerHTML = heading.innerHTML.replace(/\d+(?= min(?:ute)?s?\b)/, String(minutes));
}

/** Elements with the same index appear together, so they count once. */
function countFragments(slide: HTMLElement): number {
  const fragments = [...slide.querySelectorAll<HTMLElement>('.fragment')];
  return new Set(fragments.map(({ dataset }) => dataset['fragmentIndex'])).size;
}

const STEERED: RevealConfig = {
  keyboard: false,
  touch: false,
  postMessage: false,
  respondToHashChanges: false,
  focusBodyOnPageVisibilityChange: false,
  // A small preview is no telephone, and a slide has to fill a frame of any size.
  scrollActivationWidth: 0,
  minScale: 0.05,
  maxScale: 8,
};
