import { pictures } from '../pictures/pictures.ts';
import { STILL_STYLE, STORY_STYLE } from '../../harness/web/stage/style.ts';
import { HEIGHT, WIDTH } from '../../harness/web/stage/view.ts';

/**
 * `<still-picture name="half-of-four">`: shows one of the static drawings in slides/pictures/. It's hidden from screen
 * readers, because the slide's text says the same.
 */
class StillPicture extends HTMLElement {
  #isDrawn = false;

  connectedCallback(): void {
    // For printing, reveal.js takes each slide out and puts it in again.
    if (this.#isDrawn) return;
    this.#isDrawn = true;
    const name = this.getAttribute('name') ?? '';
    const inside = pictures[name] ?? `<text y="60">There's no picture named ${name}.</text>`;
    this.attachShadow({
      mode: 'open',
    }).innerHTML = `<style>${STORY_STYLE}${STILL_STYLE}</style><svg viewBox="0 0 ${WIDTH} ${HEIGHT}" aria-hidden="true">${inside}</svg>`;
  }
}

customElements.define('still-picture', StillPicture);
