// The element that shows a simulated run on a slide, as a few pictures with captions. It runs a scene (slides/scenes/)
// with the solution or with the attendee's code, and finds the moments at which the scene's storyboard stops.
// harness/web/stage/ draws each of these stops, and the messages that move from one to the next.
import { fileOf, runMineInScene, whenSaved } from './mine.ts';
import { runScene, type Scene, type SceneRun, sentenceOf, untouched } from '../scenes/scene.ts';
import { noSuchScene, scenes } from '../scenes/scenes.ts';
import { legsTo } from '../../harness/web/stage/messages.ts';
import { draw } from '../../harness/web/stage/stage.ts';
import { STORY_STYLE } from './picture-style.ts';
import { tell, type Retelling } from '../../harness/web/stage/storyboard.ts';
import { viewBoxOf } from '../../harness/web/stage/diagram.ts';

/**
 * A scene told in stops: `<space-time-story scene="raft-split-vote">`. Its stops are fragments of the slide,
 * so any key or clicker that moves the deck goes through them, and the speaker view follows.
 */
class SpaceTimeStory extends HTMLElement {
  #root: ShadowRoot | undefined;
  #retelling: Retelling | undefined;
  #shownStop = -1;
  #frame = 0;

  connectedCallback(): void {
    // For printing, reveal.js takes each slide out and puts it in again.
    if (this.#root !== undefined) return;
    this.#root = this.attachShadow({ mode: 'open' });
    this.#root.innerHTML = INSIDE;
    const fragments = { subtree: true, attributeFilter: ['class'] };
    new MutationObserver(() => this.#follow()).observe(this, fragments);
    const button = this.#part('whole');
    button.addEventListener('click', () => this.#toggleWhole());
    // Otherwise the key that presses the button also moves the deck.
    button.addEventListener('keydown', (event) => event.stopPropagation());
    void this.#load();
  }

  async #load(): Promise<void> {
    const name = this.getAttribute('scene') ?? '';
    const scene = scenes.get(name);
    if (scene === undefined) return this.#fail(noSuchScene(name));
    if (!isMine(this)) return this.#tell(scene, runScene(scene, scene.code, untouched(scene)));
    this.#part('whose').textContent = `your ${fileOf(scene)}`;
    const again = async () =>
      this.#tell(scene, await runMineInScene(name, scene.exercise, untouched(scene)));
    whenSaved(scene.exercise, () => void again());
    await again();
  }

  #tell(scene: Scene, run: SceneRun): void {
    if (run.events.length === 0) return this.#fail(run.trouble ?? '');
    try {
      this.#retelling = tell(scene.storyboard, run);
    } catch (error) {
      // An attendee's code may send and store what no story expects.
      return this.#fail(`This run can't be told: ${sentenceOf(error)}`);
    }
    this.#showStops(this.#retelling.stops.length);
  }

  /** Clears the stage, and shows why there's no run. */
  #fail(reason: string): void {
    this.#retelling = undefined;
    this.innerHTML = '';
    this.#part('stage').innerHTML = '';
    this.#part('stops').innerHTML = '';
    this.#say(reason);
  }

  /** The first stop comes with the slide, and each of the others is a fragment. */
  #showStops(count: number): void {
    const fragments = [...this.querySelectorAll('.fragment')];
    if (fragments.length !== count - 1) {
      const seen = [...this.querySelectorAll('.visible')].length;
      this.innerHTML = Array.from(
        { length: count - 1 },
        (_, i) => `<i class="fragment ${i < seen ? 'visible' : ''}"></i>`,
      ).join('');
    }
    this.#part('stops').innerHTML = '<i></i>'.repeat(count);
    this.#shownStop = -1;
    this.#follow();
  }

  /**
   * Shows the stop that matches the number of fragments that reveal.js has revealed. Only a step forward is animated.
   */
  #follow(): void {
    const stop = [...this.querySelectorAll('.fragment.visible')].length;
    if (this.#retelling === undefined || stop === this.#shownStop) return;
    const isNext = stop === this.#shownStop + 1 && this.#shownStop >= 0;
    this.#shownStop = stop;
    if (!this.#part('run').hidden) this.#toggleWhole();
    [...this.#part('stops').querySelectorAll('i')].forEach((dot, i) =>
      dot.classList.toggle('on', i <= stop),
    );
    cancelAnimationFrame(this.#frame);
    const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
    if (isNext && !isStill) this.#play(this.#retelling, stop);
    else this.#draw(this.#retelling, stop);
  }

  /**
   * Animates the way to a stop. A leg is a stretch of virtual time in which some message is seen moving. All legs take
   * equally long on the screen, and the waits between them are skipped.
   */
  #play(retelling: Retelling, stop: number): void {
    const legs = legsTo(retelling, stop);
    const legMs = Math.min(LONGEST_LEG_MS, LONGEST_MS / legs.length);
    let begun: number | undefined;
    const frame = (ms: number): void => {
      const passed = (ms - (begun ??= ms)) / legMs;
      const leg = legs[Math.floor(passed)];
      if (leg === undefined) return this.#draw(retelling, stop);
      this.#draw(retelling, stop, leg[0] + (leg[1] - leg[0]) * (passed % 1));
      this.#frame = requestAnimationFrame(frame);
    };
    this.#frame = requestAnimationFrame(frame);
  }

  /** Draws the stop with the index `which`, or the moment `ms` (in virtual time) on the way to it. */
  #draw(retelling: Retelling, which: number, ms?: number): void {
    this.#part('stage').innerHTML = draw(retelling, which, ms);
    const { say, caption = '' } = retelling.stops[which] ?? {};
    // A caption that's computed from the run tells its outcome, so it only appears once the stop is reached.
    if (ms === undefined || typeof say === 'string') this.#say(caption);
  }

  #say(sentence: string): void {
    const said = this.#part('say');
    if (said.textContent === sentence) return;
    said.textContent = sentence;
    said.classList.toggle('long', sentence.length > LONGEST_CAPTION);
  }

  /** Opens the whole run with all its controls at the moment of the stop, or closes it. */
  #toggleWhole(): void {
    const box = this.#part('run');
    const isOpen = !box.hidden;
    box.hidden = isOpen;
    // The caption is about the story's run, and somebody may change this one.
    for (const id of ['say', 'stage']) this.#part(id).classList.toggle('away', !isOpen);
    this.#part('whole').textContent = isOpen ? 'whole run' : 'back to the story';
    this.#part('whole').blur();
    const at = this.#retelling?.stops[this.#shownStop]?.at ?? 0;
    const [scene, code] = ['scene', 'code'].map((name) => this.getAttribute(name) ?? '');
    box.innerHTML = isOpen
      ? ''
      : `<space-time scene="${scene}" code="${code}" at="${at}"></space-time>`;
  }

  #part(id: string): HTMLElement {
    return this.#root?.getElementById(id) as HTMLElement;
  }
}

/** Whether an element shows the attendee's own file. */
export function isMine(element: HTMLElement): boolean {
  const parameters = new URLSearchParams(location.search);
  return element.getAttribute('code') === 'mine' || parameters.has('mine');
}

/** The longest that the animation of one leg takes. `LONGEST_MS` limits all legs between two stops together. */
const LONGEST_LEG_MS = 700;
const LONGEST_MS = 2400;
/** In letters: what fits into one line. */
const LONGEST_CAPTION = 72;
const INSIDE = `<style>${STORY_STYLE}</style>
<svg id="stage" class="picture" viewBox="${viewBoxOf('')}" aria-hidden="true"></svg>
<p id="say" aria-live="polite"></p>
<div id="run" hidden></div>
<footer><span id="stops"></span><span id="whose"></span><button id="whole" type="button">whole run</button></footer>`;

customElements.define('space-time-story', SpaceTimeStory);
