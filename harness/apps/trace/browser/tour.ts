// The page of a tour: one scene at a time, with our solution or the attempt, until somebody takes over.
import type { SwitchOnPage, TourJob, TourResult } from '../../../attempt/load-tour.ts';
import { chartSvg } from '../../../engine/story/charts/svg.ts';
import type { TraceData } from '../../../engine/story/trace-data.ts';
import type { Detour } from '../../../engine/tour/detour.ts';
import type { Replays } from '../../../engine/tour/replays.ts';
import type { PlayedTour } from '../../../engine/tour/play-tour.ts';
import type { Cluster } from '../../../web/cluster/cluster.ts';
import type { Extras } from '../../../web/cluster/scene.ts';
import { closest, element, fill } from '../../../web/dom.ts';
import { Html, html } from '../../../web/html.ts';
import { whoseWork } from '../trace-page.ts';
import type { TourData } from '../tour-page.ts';
import { pressInRun, run, showRun, toggleLarge } from './run-view.ts';
import { playInThread } from './tour-thread.ts';
import { buttonsIn, sceneCount, shownIn, type View, type Watching } from './tour-view.ts';

export class TourPage {
  readonly #data: TourData;
  readonly #recording: PlayedTour;
  readonly #cluster = element<Cluster>('cluster');
  readonly #switches = element<HTMLDialogElement>('switches');
  #view: View;
  /** The scene that was shown last, to come back to. */
  #scene: Watching;
  #nextFrame: ReturnType<typeof setTimeout> | undefined;

  constructor(data: TourData, trace: TraceData) {
    this.#data = data;
    this.#recording = { ...data.recording, trace };
    this.#scene = { kind: 'watching', played: this.#recording, place: 0 };
    this.#view = this.#scene;
  }

  start(): void {
    this.#listen();
    fill('flaws', this.#data.switches?.map(switchButton) ?? []);
    element('only-recorded').hidden = this.#data.solution !== undefined;
    this.#draw();
    if (this.#data.isGreen) void this.#switchCode();
  }

  get #isOwn(): boolean {
    return this.#scene.played !== this.#recording;
  }

  /** After the last scene, all is decided. So whoever takes over there goes on from the first. */
  get #isAtEnd(): boolean {
    return this.#scene.place === this.#recording.scenes.length - 1;
  }

  // ── What people do ─────────────────────────────────────────────────────────────────────────────

  #listen(): void {
    const acts: Readonly<Record<string, (value: string) => unknown>> = {
      scene: (place) => this.#goTo(Number(place)),
      move: (name) => this.#move(name),
      back: () => this.#back(),
      next: () => this.#next(),
      'break-it': () => this.#offerSwitches(),
      switch: (nth) => this.#removeRule(this.#data.switches?.[Number(nth)] as SwitchOnPage),
      cancel: () => this.#switches.close(),
      'show-me': () => this.#showWin(),
      restore: () => this.#restoreRule(),
      resume: () => this.#show((this.#view.kind === 'replaying' && this.#view.game) || this.#scene),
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
    if (this.#switches.open) return event.stopPropagation();
    const next = () => this.#next();
    const inScenes = {
      ArrowRight: next,
      PageDown: next,
      ArrowLeft: () => this.#back(),
      PageUp: () => this.#back(),
      Home: () => this.#goTo(0),
      End: () => this.#goTo(sceneCount(this.#view.played) - 1),
      l: toggleLarge,
      ...(closest(event, 'button, cluster-view') === null && { ' ': next }),
    };
    const keys: Readonly<Record<string, () => unknown>> = {
      w: () => this.#toggleDetails(),
      b: () => this.#offerSwitches(),
      t: () => this.#toggleDetour(),
      ...(!run.isWhole && inScenes),
    };
    const act = keys[event.key];
    if (act === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    act();
  }

  #show(view: View, isAnimated = false): void {
    this.#view = view;
    if (view.kind === 'watching') this.#scene = view;
    this.#draw(isAnimated);
  }

  #goTo(place: number): void {
    const view = this.#view;
    if (view.kind === 'playing' || place < 0 || place >= sceneCount(view.played)) return;
    const isForward = place === view.place + 1 || place === view.place;
    this.#show({ ...view, place }, isForward && view.kind === 'watching');
  }

  #next(): void {
    if (this.#view.kind !== 'playing') this.#goTo(this.#view.place + 1);
  }

  #back(): void {
    const view = this.#view;
    if (view.kind !== 'playing') return this.#goTo(view.place - 1);
    const { detour, removed } = view;
    if (detour.moves.length > 0)
      void this.#follow({ ...detour, moves: detour.moves.slice(0, -1) }, removed);
  }

  #move(name: string): void {
    if (this.#view.kind !== 'playing') return;
    const { played, detour, removed } = this.#view;
    const move = played.detour?.moves.find((each) => each.name === name);
    if (move) void this.#follow({ ...detour, moves: [...detour.moves, move.id] }, removed);
  }

  async #toggleDetour(): Promise<void> {
    if (this.#view.kind !== 'watching') return this.#show(this.#scene);
    if (this.#recording.challenge === undefined) return;
    const { place } = this.#scene;
    if (!this.#isOwn && this.#data.solution === undefined) {
      const own = await this.#play(this.#data.own);
      if (own === undefined) return;
      if (own.scenes.length <= place) return fill('notice', `${RECORDED} ${own.trouble}`);
      this.#scene = { ...this.#scene, played: own };
    }
    const afterScenes = this.#isAtEnd ? 1 : Math.min(place + 1, this.#scene.played.scenes.length);
    await this.#follow({ afterScenes, moves: [] });
    this.#cluster.focus();
  }

  async #follow(detour: Detour, removed?: SwitchOnPage): Promise<void> {
    const code = this.#isOwn && !removed ? this.#data.own : this.#data.solution;
    const played = await this.#play(code, { detour, edit: removed?.edit });
    if (played) this.#show({ kind: 'playing', played, detour, removed });
    if (played?.replays) element('restore').focus();
  }

  #offerSwitches(): void {
    if (this.#data.switches?.length) this.#switches.showModal();
  }

  async #removeRule(removed: SwitchOnPage): Promise<void> {
    this.#switches.close();
    if (removed.recorded) return this.#replay(removed, removed.recorded, 'broken');
    await this.#follow({ afterScenes: 0, opening: removed.opening?.moves, moves: [] }, removed);
    this.#cluster.focus();
  }

  async #showWin(): Promise<void> {
    if (this.#view.kind !== 'playing' || this.#view.removed === undefined) return;
    const { removed } = this.#view;
    const detour = { ...this.#view.detour, moves: removed.win };
    const won = await this.#play(this.#data.solution, { detour, edit: removed.edit });
    if (won?.replays) this.#replay(removed, won.replays, 'broken');
    else if (won) fill('notice', won.trouble ?? NO_WIN);
  }

  #restoreRule(): void {
    const view = this.#view;
    if (view.kind === 'watching') return;
    const replays = view.kind === 'playing' ? view.played.replays : view.replays;
    if (view.removed && replays) this.#replay(view.removed, replays, 'saved');
  }

  /** Plays moves one after the other, until somebody presses a button. With reduced motion, people step through them. */
  #replay(removed: SwitchOnPage, replays: Replays, which: keyof Replays): void {
    const view = this.#view;
    const game = view.kind === 'replaying' ? view.game : view.kind === 'playing' ? view : undefined;
    const played = replays[which];
    const last = sceneCount(played) - 1;
    const showFrom = (place: number) => {
      this.#show({ kind: 'replaying', played, place, replays, removed, game });
      if (place < last && mayMove())
        this.#nextFrame = setTimeout(showFrom, MOVE_MS[which], place + 1);
    };
    showFrom(which === 'saved' && !mayMove() ? last : 0);
    element('next').focus();
  }

  async #switchCode(): Promise<void> {
    const played = this.#isOwn ? this.#recording : await this.#play(this.#data.own);
    if (played === undefined) return;
    const place = Math.min(this.#scene.place, sceneCount(played) - 1);
    this.#show({ kind: 'watching', played, place }, this.#view.kind === 'watching');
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
  async #play(
    code = '',
    how: Pick<TourJob, 'detour' | 'edit'> = {},
  ): Promise<TourResult | undefined> {
    const { script, path } = this.#data;
    document.body.ariaBusy = 'true';
    const played = await playInThread({ script, attempt: { code, path }, ...how });
    document.body.ariaBusy = 'false';
    if (played !== undefined && played.trace.entries.length > 0) return played;
    fill('notice', played?.trouble ?? HANGS);
    return undefined;
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  #extras(): Extras {
    const { clients, timers } = this.#view.played;
    const hasFormatter = this.#recording.trace.entries.some(({ stands }) => stands);
    return { clients, timers, hasFormatter };
  }

  #draw(isAnimated = false): void {
    const view = this.#view;
    const shown = shownIn(view, this.#recording.scenes.length);
    const { badge, tone, caption, detail = '', first, last, endMs, chart } = shown;
    const { trace, scenes, detour: next } = view.played;
    const moves = (...kinds: string[]) => [
      ...new Set(next?.moves.flatMap(({ kind, name }) => (kinds.includes(kind) ? name : []))),
    ];
    fill('caption', html`<b class="${tone}">${badge}</b> ${caption}`);
    fill('detail', detail);
    document.body.dataset['view'] = view.kind;
    const isThrough = view.kind === 'watching' && this.#isAtEnd && tone === 'plain';
    const isLucky = this.#isOwn && !this.#data.isGreen && isThrough;
    fill('notice', isLucky ? ONLY_ONE_RUN : '');
    fill('chart', new Html(chart ? chartSvg(chart) : ''));
    this.#drawButtons(moves('world'));
    const spans = scenes.map((scene) => [scene.first, scene.last] as const);
    const earlier = spans.filter(([, end]) => end < first);
    showRun(trace, last, [first, last], earlier);
    const extras = {
      ...this.#extras(),
      nowMs: endMs,
      since: next ? (next.made.at(-1)?.first ?? next.start) : first,
      ...(view.kind !== 'playing' && { caption: `${caption} ${detail}`, scenes }),
      ...(view.kind !== 'watching' && { timers: [] }),
      ...(next && {
        choices: moves('choice', 'timeout'),
        faults: moves('fault'),
        timeouts: moves('timeout'),
      }),
    };
    const isMoving = isAnimated && mayMove();
    this.#drawFrames(trace, [...(isMoving ? framesBefore(trace, first, last) : []), last], extras);
  }

  #drawFrames(trace: TraceData, [cursor = 0, ...later]: readonly number[], extras: Extras): void {
    clearTimeout(this.#nextFrame);
    this.#cluster.show(trace, cursor, later.length > 0 ? { ...extras, nowMs: undefined } : extras);
    if (later.length > 0)
      this.#nextFrame = setTimeout(() => this.#drawFrames(trace, later, extras), FRAME_MS);
  }

  #drawButtons(worldMoves: readonly string[]): void {
    const view = this.#view;
    const isOurs = view.kind !== 'watching' && view.removed !== undefined;
    document.title = `${this.#data.heading}: ${isOurs ? 'take a rule away' : whoseWork(this.#isOwn)}`;
    fill('title', document.title);
    fill('code', this.#isOwn ? 'Show our solution' : 'Run my code');
    element('code').hidden = isOurs;
    const { labels, isAtEnd, main } = buttonsIn(view, Boolean(this.#data.switches?.length));
    for (const [id, label] of Object.entries(labels)) {
      fill(id, label || '');
      element(id).hidden = !label;
      element(id).classList.toggle('main', id === main);
    }
    fill(
      'moves',
      worldMoves.map((name) => html`<button name="move" value="${name}">${name}</button>`),
    );
    const length = view.kind === 'watching' ? sceneCount(view.played) : 0;
    fill(
      'scenes',
      Array.from({ length }, (_, place) => sceneButton(place)),
    );
    for (const [place, button] of [...element('scenes').children].entries())
      button.ariaCurrent = String(place === this.#scene.place);
    // A button that's really disabled would drop the keyboard's focus.
    element('back').ariaDisabled = String(
      (view.kind === 'playing' ? view.detour.moves.length : view.place) === 0,
    );
    element('next').ariaDisabled = String(isAtEnd);
    element('details').ariaPressed = 'false';
  }
}

function sceneButton(place: number): Html {
  return html`<button name="scene" value="${place}" aria-label="Scene ${place + 1}">
    ${place + 1}
  </button>`;
}

function switchButton({ flaw }: SwitchOnPage, nth: number): Html {
  return html`<button name="switch" value="${nth}">${flaw}</button>`;
}

function mayMove(): boolean {
  return !matchMedia('(prefers-reduced-motion: reduce)').matches;
}

/** The moments that lead up to a scene's end: the last entry of each earlier ms. */
function framesBefore({ entries }: TraceData, first: number, last: number): readonly number[] {
  const ends = entries.slice(first, last).filter(({ at, index }) => entries[index + 1]?.at !== at);
  return ends.slice(-MAX_FRAMES).map(({ index }) => index);
}

/** An envelope flies for 400 ms, and then there's a moment to read it. */
const FRAME_MS = 800;
/** People have to read a winning run's moves, but know them by the time the rule is back. */
const MOVE_MS = { broken: 1_800, saved: 700 };
const NO_WIN = "The stored moves don't win any more. npm run verify says why.";
const MAX_FRAMES = 6;
const RECORDED =
  'This is a recording. You can take over once your own code gets through this scene.';
const ONLY_ONE_RUN = "Your code gets through this one run, but its tests aren't green yet.";
const HANGS = "The code didn't finish this run. Its tests show where it hangs.";
