import type { TraceData } from '../../engine/story/trace-data.ts';
import { closest } from '../dom.ts';
import { partitionLine } from './partition-line.ts';
import { type Extras, Scenes } from './scene.ts';
import { CLUSTER_STYLE } from './style.ts';

/**
 * `<cluster-view>`: the processes of any run as cards, and the messages on their way as envelopes. Importing this
 * file defines the element. It brings its style, fills the box that it's given, and grows if that's too small.
 *
 * `cluster.show(trace, cursor)` draws the moment after an entry. To follow a `<space-time>`, call it on each `moved`.
 * A third argument has the failure's sentence, and the steps that people may take. A tap on one dispatches `step`,
 * with its name as `detail`.
 */
export class Cluster extends HTMLElement {
  readonly #room = document.createElement('div');
  #scenes: Scenes | undefined;
  #drawn = '';
  /** The width at which this run was fitted last. */
  #width = 0;
  /** The markup of each scene that the cards have to fit. */
  #steady: readonly string[] = [];

  constructor() {
    super();
    const root = this.attachShadow({ mode: 'open' });
    root.innerHTML = `<style>${CLUSTER_STYLE}</style>`;
    root.append(Object.assign(this.#room, { id: 'room', tabIndex: -1 }));
    root.addEventListener('click', (event) => {
      const detail = closest<HTMLButtonElement>(event, 'button')?.value;
      if (detail !== undefined) this.dispatchEvent(new CustomEvent('step', { detail }));
    });
    new ResizeObserver(() => {
      this.#fit();
      this.#drawLines();
    }).observe(this);
  }

  show(trace: TraceData, cursor: number, extras: Extras = {}): void {
    if (this.#scenes?.trace !== trace) {
      this.#scenes = new Scenes(trace);
      this.#width = 0;
    }
    const scenes = this.#scenes;
    const { text } = scenes.at(cursor, extras);
    const steady = (extras.scenes ?? []).map(
      ({ first, last, caption }) =>
        scenes.at(last, { ...extras, since: first, caption, nowMs: undefined }).text,
    );
    const hasSameScenes = steady.join() === this.#steady.join();
    if (text === this.#drawn && hasSameScenes) return;
    const before = this.#parts();
    const hasFocus = this.matches(':focus-within');
    this.#drawn = text;
    this.#steady = steady;
    this.#room.innerHTML = `${text}<svg id="ways" aria-hidden="true"></svg>`;
    if (steady.length === 0 || !hasSameScenes) this.#fit();
    this.#drawLines();
    if (hasFocus) this.focus();
    if (!matchMedia('(prefers-reduced-motion: reduce)').matches) this.#move(before);
  }

  /** Lets whoever uses the keyboard go on choosing. */
  override focus(): void {
    const first = this.#room.querySelector<HTMLElement>('button:not(.fault)');
    (first ?? this.#room).focus({ preventScroll: true });
  }

  /** Takes the largest letters with which everything is in sight, in each scene. */
  #fit(): void {
    const { style } = this.#room;
    // Within a run it never shrinks, or the buttons below it would jump at each step.
    if (this.#width !== this.offsetWidth) this.style.minHeight = '';
    let height = 0;
    for (let px = Math.min(MAX_PX, Math.max(15, this.clientWidth / 40)); ; px -= 1.5) {
      style.cssText = `font-size: ${Math.max(px, MIN_PX)}px`;
      if (this.#steady.length > 0)
        for (const row of ['upper', 'lower'])
          style.setProperty(
            `--${row}`,
            `${this.#largest(`.${row} .card`, (card) => card.offsetHeight + 1)}px`,
          );
      height = this.#largest('.row', () => this.scrollHeight);
      if (px <= MIN_PX) break;
      if (height > this.clientHeight) continue;
      if (this.#largest('.card, #logs', (it) => it.scrollWidth - it.clientWidth) === 0) break;
    }
    if (height > this.clientHeight) this.style.minHeight = `${height}px`;
    this.#width = this.offsetWidth;
  }

  /** The largest measure of such elements in any scene. Without scenes, it's that of the moment on the screen. */
  #largest(selector: string, measure: (element: HTMLElement) => number): number {
    const room = this.#room;
    const measureAll = () => [...room.querySelectorAll<HTMLElement>(selector)].map(measure);
    if (this.#steady.length === 0) return Math.max(0, ...measureAll());
    const shown = [...room.children];
    const sizes = this.#steady.flatMap((text) => {
      room.innerHTML = text;
      return measureAll();
    });
    room.replaceChildren(...shown);
    return Math.max(0, ...sizes);
  }

  /** Draws each message's way, and the line of a network partition. */
  #drawLines(): void {
    const ways = this.#room.querySelector('#ways');
    if (ways === null) return;
    const parts = this.#parts();
    const paths = [...parts.values()].map((mail) => {
      const [from, to] = [parts.get(mail.from), parts.get(mail.to)];
      if (from === undefined || to === undefined) return '';
      const side = (card: Part) => Math.sign(mail.y - card.y);
      const edge = (card: Part) => card.y + side(card) * (card.height / 2 + 3);
      const back = from === to ? '' : `M${from.x} ${edge(from)}L${mail.x} ${mail.y}`;
      return `<g class="${mail.element.className}"><path class="behind" d="${back}"/>
        <path d="M${mail.x} ${mail.y}L${to.x} ${edge(to) + side(to) * 9}"/>
        <path class="tip" d="M${to.x} ${edge(to)}l-6 ${side(to) * 11}h12z"/></g>`;
    });
    ways.innerHTML =
      paths.join('') + partitionLine([...this.#room.querySelectorAll<HTMLElement>('.seat')]);
  }

  /** New envelopes come from their senders, and those that are gone fly to their receivers. */
  #move(before: ReadonlyMap<string, Part>): void {
    const now = this.#parts();
    const away = (part: Part, to: Part) => `${to.x - part.x}px ${to.y - part.y}px`;
    for (const [id, part] of now) {
      const start = before.get(id) ?? before.get(id.replace(/broken$/, '')) ?? now.get(part.from);
      const faint = before.has(id) ? {} : { opacity: 0, scale: 0.4 };
      if (start === undefined || part.from === '') continue;
      part.element.animate([{ translate: away(part, start), ...faint }, {}], MOTION);
    }
    for (const [id, part] of before) {
      const [{ element, x, y, width, height }, to] = [part, now.get(part.to)];
      if (now.has(id) || to === undefined) continue;
      // What doesn't change its receiver was lost.
      const translate = to.element.matches('.acted, .broken') ? away(part, to) : '0 3em';
      element.style.cssText = `position: absolute; left: ${x - width / 2}px; top: ${y - height / 2}px; width: ${width + 1}px`;
      element.inert = true;
      element.removeAttribute('data-id');
      this.#room.append(element);
      const flight = element.animate({ translate, opacity: 0, scale: 0.4 }, MOTION);
      flight.onfinish = () => element.remove();
    }
  }

  /** Cards and envelopes, with their middles. Offsets don't depend on motion or on the page's zoom. */
  #parts(): ReadonlyMap<string, Part> {
    const all = [...this.#room.querySelectorAll<HTMLElement>('[data-id]')].map((element) => {
      const { offsetLeft, offsetTop, offsetWidth: width, offsetHeight: height } = element;
      const { id = '', from = '', to = '' } = element.dataset;
      const [x, y] = [offsetLeft + width / 2, offsetTop + height / 2];
      return [id, { element, from, to, x, y, width, height }] as const;
    });
    return new Map(all);
  }
}

type Part = { readonly element: HTMLElement } & Readonly<
  Record<'from' | 'to', string> & Record<'x' | 'y' | 'width' | 'height', number>
>;

const [MIN_PX, MAX_PX] = [12.5, 21];
const MOTION = { duration: 400, easing: 'ease-in-out' };

customElements.define('cluster-view', Cluster);
