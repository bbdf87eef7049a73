// The page of a tour: one scene at a time, with our solution or the attempt, until somebody takes over.
import { chartSvg } from '../../../engine/story/charts/svg.ts';
import type { TraceData } from '../../../engine/story/trace-data.ts';
import type { Scene } from '../../../engine/tour/director.ts';
import type { Detour, PlayedTour } from '../../../engine/tour/play-tour.ts';
import type { Cluster } from '../../../web/cluster/cluster.ts';
import type { Extras } from '../../../web/cluster/scene.ts';
import { closest, element, fill } from '../../../web/dom.ts';
import { Html, html } from '../../../web/html.ts';
import { whoseWork } from '../trace-page.ts';
import type { TourData } from '../tour-page.ts';
import { pressInRun, run, showRun, toggleLarge } from './run-view.ts';
import { playInThread } from './tour-thread.ts';

/** A scene, or what the page shows like one: the run after the last scene that the code got through, or a detour. */
type Shown = Omit<Scene, 'part' | 'endMs'> & {
  readonly endMs?: number;
  readonly part: keyof typeof PARTS;
};

const PARTS = {
  calm: 'Calm',
  fault: 'Fault',
  recovery: 'Recovery',
  stopped: '✗ Stopped',
  detour: 'Your turn',
  broken: '✗ Broken',
};

export class TourPage {
  readonly #data: TourData;
  readonly #recording: PlayedTour;
  readonly #cluster = element<Cluster>('cluster');
  #played: PlayedTour;
  /** The scene on the screen, from 0. */
  #place = 0;
  #detour: (Detour & { readonly played: PlayedTour }) | undefined;
  #nextFrame: ReturnType<typeof setTimeout> | undefined;

  constructor(data: TourData, trace: TraceData) {
    this.#data = data;
    this.#recording = { ...data.recording, trace };
    this.#played = this.#recording;
  }

  start(): void {
    this.#listen();
    this.#draw();
    if (this.#data.isGreen) void this.#switchCode();
  }

  get #isOwn(): boolean {
    return this.#played !== this.#recording;
  }

  /** After the last scene, all is decided. So whoever takes over there goes on from the first. */
  get #isAtEnd(): boolean {
    return this.#place === this.#recording.scenes.length - 1;
  }

  get #scenes(): readonly Shown[] {
    const { scenes, trouble } = this.#played;
    if (trouble === undefined) return scenes;
    return [...scenes, { part: 'stopped', caption: trouble, ...restOf(this.#played) }];
  }

  // ── What people do ─────────────────────────────────────────────────────────────────────────────

  #listen(): void {
    const acts: Readonly<Record<string, (value: string) => unknown>> = {
      scene: (place) => this.#goTo(Number(place)),
      move: (name) => this.#move(name),
      back: () => this.#back(),
      next: () => this.#goTo(this.#place + 1),
      'take-over': () => this.#toggleDetour(),
      code: () => this.#switchCode(),
      details: () => this.#toggleDetails(),
    };
    document.addEventListener('click', (event) => {
      const button = closest<HTMLButtonElement>(event, 'button[name]');
      if (button !== null && !this.#isBusy) acts[button.name]?.(button.value);
    });
    this.#cluster.addEventListener('step', (event) => {
      if (!this.#isBusy) this.#move((event as CustomEvent<string>).detail);
    });
    // The diagram has keys of its own, so the page has to hear of a key first.
    document.addEventListener('keydown', (event) => this.#pressed(event), { capture: true });
    document.addEventListener('keydown', (event) => run.isWhole && pressInRun(event));
    run.addEventListener('moved', () => {
      const { picture } = run;
      if (run.isWhole && picture) this.#cluster.show(picture.data, picture.cursor, this.#extras());
    });
  }

  #pressed(event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey || this.#isBusy) return;
    const next = () => this.#detour ?? this.#goTo(this.#place + 1);
    const inScenes = {
      ArrowRight: next,
      PageDown: next,
      ArrowLeft: () => this.#back(),
      PageUp: () => this.#back(),
      Home: () => this.#goTo(0),
      End: () => this.#goTo(this.#scenes.length - 1),
      l: toggleLarge,
      ...(closest(event, 'button, cluster-view') === null && { ' ': next }),
    };
    const keys: Readonly<Record<string, () => unknown>> = {
      w: () => this.#toggleDetails(),
      t: () => this.#toggleDetour(),
      ...(!run.isWhole && inScenes),
    };
    const act = keys[event.key];
    if (act === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    act();
  }

  #goTo(place: number): void {
    if (this.#scenes[place] === undefined) return;
    const isForward = place === this.#place + 1 || place === this.#place;
    const wasDetour = this.#detour !== undefined;
    this.#place = place;
    this.#detour = undefined;
    this.#draw(isForward && !wasDetour);
  }

  #back(): void {
    const detour = this.#detour;
    if (detour === undefined) this.#goTo(this.#place - 1);
    else if (detour.moves.length > 0) void this.#follow(detour.moves.slice(0, -1));
  }

  #move(name: string): void {
    if (this.#detour) void this.#follow([...this.#detour.moves, name]);
  }

  async #toggleDetour(): Promise<void> {
    if (this.#detour !== undefined) return this.#goTo(this.#place);
    if (this.#recording.challenge === undefined) return;
    if (!this.#isOwn && this.#data.solution === undefined) {
      const own = await this.#play(this.#data.own);
      if (own === undefined) return;
      if (own.scenes.length <= this.#place) return fill('notice', `${RECORDED} ${own.trouble}`);
      this.#played = own;
    }
    await this.#follow([]);
    this.#cluster.focus();
  }

  async #follow(moves: readonly string[]): Promise<void> {
    const afterScenes = this.#isAtEnd ? 1 : Math.min(this.#place + 1, this.#played.scenes.length);
    const detour = { afterScenes, moves };
    const played = await this.#play(this.#isOwn ? this.#data.own : this.#data.solution, detour);
    if (played === undefined) return;
    this.#detour = { ...detour, played };
    this.#draw();
  }

  async #switchCode(): Promise<void> {
    const played = this.#isOwn ? this.#recording : await this.#play(this.#data.own);
    if (played === undefined) return;
    this.#played = played;
    this.#goTo(Math.min(this.#place, this.#scenes.length - 1));
  }

  #toggleDetails(): void {
    if (run.isWhole) return this.#draw();
    clearTimeout(this.#nextFrame);
    element('details').ariaPressed = 'true';
    run.showWhole(true);
    run.scrollIntoView({ block: 'nearest' });
  }

  get #isBusy(): boolean {
    return document.body.ariaBusy === 'true';
  }

  /** Plays the tour with some code. If not even a process starts, a notice says why, and the result is undefined. */
  async #play(code = '', detour?: Detour): Promise<PlayedTour | undefined> {
    const { script, path } = this.#data;
    document.body.ariaBusy = 'true';
    const played = await playInThread({ script, attempt: { code, path }, detour });
    document.body.ariaBusy = 'false';
    if (played !== undefined && played.trace.entries.length > 0) return played;
    fill('notice', played?.trouble ?? HANGS);
    return undefined;
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  #shown(): Shown {
    if (this.#detour === undefined) return this.#scenes[this.#place] as Shown;
    const { trouble, challenge } = this.#detour.played;
    return {
      part: trouble === undefined ? 'detour' : 'broken',
      caption: trouble ?? `${challenge} Tap a message to deliver it.`,
      ...restOf(this.#detour.played),
    };
  }

  #extras(): Extras {
    const { clients, timers } = this.#played;
    return { clients, timers };
  }

  #draw(isAnimated = false): void {
    const { part, caption, first, last, endMs, chart } = this.#shown();
    const { trace, next } = this.#detour?.played ?? this.#played;
    const moves = (...kinds: string[]) => [
      ...new Set(next?.moves.flatMap(({ kind, name }) => (kinds.includes(kind) ? name : []))),
    ];
    const number = this.#detour ? '' : `${this.#place + 1}/${this.#recording.scenes.length} `;
    fill('caption', html`<b class="${part}">${number}${PARTS[part]}</b> ${caption}`);
    const isLucky = this.#isOwn && !this.#data.isGreen && this.#isAtEnd && part === 'recovery';
    fill('notice', isLucky ? ONLY_ONE_RUN : '');
    fill('chart', new Html(chart ? chartSvg(chart) : ''));
    this.#drawButtons(moves('world'));
    showRun(trace, last, [first, last]);
    const extras = {
      ...this.#extras(),
      nowMs: endMs,
      since: next?.since ?? first,
      ...(next && {
        timers: [],
        choices: moves('choice', 'timeout'),
        faults: moves('fault'),
        timeouts: moves('timeout'),
      }),
    };
    const isMoving = isAnimated && !matchMedia('(prefers-reduced-motion: reduce)').matches;
    this.#drawFrames(trace, [...(isMoving ? framesBefore(trace, first, last) : []), last], extras);
  }

  #drawFrames(trace: TraceData, [cursor = 0, ...later]: readonly number[], extras: Extras): void {
    clearTimeout(this.#nextFrame);
    this.#cluster.show(trace, cursor, later.length > 0 ? { ...extras, nowMs: undefined } : extras);
    if (later.length > 0)
      this.#nextFrame = setTimeout(() => this.#drawFrames(trace, later, extras), FRAME_MS);
  }

  #drawButtons(worldMoves: readonly string[]): void {
    const [scenes, detour] = [this.#scenes, this.#detour];
    const isLast = this.#place === scenes.length - 1;
    document.title = `${this.#data.heading}: ${whoseWork(this.#isOwn)}`;
    fill('title', document.title);
    fill('code', this.#isOwn ? 'Show our solution' : 'Run my code');
    fill('back', detour ? '↶ Undo' : '← Back');
    fill(
      'take-over',
      detour ? 'Back to the scenes' : this.#isAtEnd ? 'Try to break it' : 'Take over',
    );
    fill(
      'moves',
      worldMoves.map((name) => html`<button name="move" value="${name}">${name}</button>`),
    );
    fill('scenes', detour ? [] : scenes.map(sceneButton));
    for (const [place, button] of [...element('scenes').children].entries())
      button.ariaCurrent = String(place === this.#place);
    // A button that's really disabled would drop the keyboard's focus.
    element('back').ariaDisabled = String((detour?.moves.length ?? this.#place) === 0);
    element('next').ariaDisabled = String(isLast);
    element('next').hidden = detour !== undefined;
    element('take-over').hidden = this.#recording.challenge === undefined;
    element('take-over').classList.toggle('main', this.#isAtEnd && !detour);
    element('details').ariaPressed = 'false';
  }
}

function sceneButton({ part }: Shown, place: number): Html {
  const label = `Scene ${place + 1}: ${PARTS[part]}`;
  return html`<button name="scene" value="${place}" class="${part}" aria-label="${label}">
    ${place + 1}
  </button>`;
}

/** The entries that follow the last scene. */
function restOf({ scenes, trace }: PlayedTour): Pick<Scene, 'first' | 'last'> {
  return { first: (scenes.at(-1)?.last ?? -1) + 1, last: trace.entries.length - 1 };
}

/** The moments that lead up to a scene's end: the last entry of each earlier ms. */
function framesBefore({ entries }: TraceData, first: number, last: number): readonly number[] {
  const ends = entries.slice(first, last).filter(({ at, index }) => entries[index + 1]?.at !== at);
  return ends.slice(-MAX_FRAMES).map(({ index }) => index);
}

/** An envelope flies for 400 ms, and then there's a moment to read it. */
const FRAME_MS = 800;
const MAX_FRAMES = 6;
const RECORDED =
  'This is a recording. You can take over once your own code gets through this scene.';
const ONLY_ONE_RUN = "Your code gets through this one run, but its tests aren't green yet.";
const HANGS = "The code didn't finish this run. Its tests show where it hangs.";
