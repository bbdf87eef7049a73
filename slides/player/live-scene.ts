// The interactive simulation on a slide, which opens when the presenter clicks "whole run" below a scene
// (space-time-story.ts). It's the trace page's space-time diagram with controls for faults, latency and message loss,
// whose markup is in live-scene-page.ts. The simulator is deterministic, so a fault is injected by adding it to the
// plan just after the cursor and running the scene again: the run stays the same up to that moment.
import { describeFault, type Fault } from '../../harness/engine/faults/plan.ts';
import { closest } from '../../harness/web/dom.ts';
import { describeEntry, xOf } from '../../harness/web/space-time/draw.ts';
import { Moments, type ProcessNow } from '../../harness/web/space-time/moments.ts';
import type { Picture } from '../../harness/web/space-time/picture.ts';
import { SpaceTime } from '../../harness/web/space-time/space-time.ts';
import { escape } from '../../harness/engine/text/escape.ts';
import type { EntryData } from '../../harness/engine/counterexample/trace-data.ts';
import type { ProcessId } from '../../harness/engine/simulator/process.ts';
import { runMineInScene, whenSaved } from './mine.ts';
import {
  concerns,
  ended,
  justAfter,
  runScene,
  type Scene,
  type SceneRun,
  type Setting,
  untouched,
} from '../scenes/scene.ts';
import { noSuchScene, scenes } from '../scenes/scenes.ts';
import { isMine } from './space-time-story.ts';
import { NOTHING_HAPPENED } from '../../harness/web/stage/storyboard.ts';
import { AFTER, BEFORE, STYLE, UNDER } from './live-scene-page.ts';

/** The height of a line in the list of a process's fields. It has to match the `line-height` in live-scene-page.ts. */
const FIELD_LINE_PX = 28;

/**
 * The whole run of a scene: `<space-time scene="raft-split-vote" at="188">` starts at 188 ms. After a change
 * to the network or the faults, it runs again from the beginning, and the cursor stays where it was.
 */
class LiveScene extends SpaceTime {
  #scene: Scene | undefined;
  #setting!: Setting;
  #run: SceneRun | undefined;
  #moments!: Moments;
  #hiddenTypes!: ReadonlySet<string>;
  #unwatch = (): void => {};

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#unwatch();
  }

  protected override inside(): string {
    return super.inside(STYLE + BEFORE, UNDER, AFTER);
  }

  /** For tests: the run, and the index of the entry at the cursor. */
  get shown(): { readonly run: SceneRun | undefined; readonly cursor: number | undefined } {
    return { run: this.#run, cursor: this.picture?.cursor };
  }

  /** Runs the scene when it first has a size. reveal.js only lays out nearby slides, so the others cost nothing. */
  protected override resized(): void {
    if (this.clientWidth === 0) return;
    if (this.#scene === undefined) this.#open();
    else super.resized();
  }

  // ── Running ──────────────────────────────────────────────────────────────────────────────────────

  #open(): void {
    const name = this.getAttribute('scene') ?? '';
    const scene = scenes.get(name);
    if (scene === undefined) return this.#showTrouble(noSuchScene(name));
    this.#scene = scene;
    this.#hiddenTypes = new Set(scene.hidden);
    this.#setting = untouched(scene);
    this.control('latency').value = String(scene.latencyMs);
    if (isMine(this)) this.#unwatch = whenSaved(scene.exercise, () => this.#runAgain());
    this.#runAgain();
  }

  /** Runs the scene from the beginning, with the solution or with the attendee's file. */
  #runAgain(): void {
    const scene = this.#scene as Scene;
    if (!isMine(this)) return this.#showRun(runScene(scene, scene.code, this.#setting));
    const running = runMineInScene(this.getAttribute('scene') ?? '', scene.exercise, this.#setting);
    void running.then((run) => this.#showRun(run));
  }

  /** The cursor stays at its entry if the run is the same up to there. */
  #showRun(run: SceneRun): void {
    const scene = this.#scene as Scene;
    const before = this.picture?.data.entries[this.picture.cursor];
    this.#run = run;
    if (run.data.entries.length === 0) return this.#showTrouble(run.trouble ?? NOTHING_HAPPENED);
    this.#showTrouble(run.trouble);
    this.#moments = new Moments(run.data);
    const end = [...this.#moments.after(run.data.entries.length - 1).processes.values()];
    const lines = Math.max(
      1,
      ...end.map((now) => scene.fields.flatMap((f) => fieldHtml(now, f)).length),
    );
    this.byId('standing').style.setProperty('height', `${lines * FIELD_LINE_PX}px`);
    this.#offerProcesses(run.data.processes);
    this.show(run.data, {
      filter: {
        hiddenProcesses: new Set(),
        hiddenTypes: this.#hiddenTypes,
        disk: false,
        timers: false,
      },
      cursor: cursorAt(run, before ?? { index: 0, at: Number(this.getAttribute('at')) }),
      label: scene.title,
      scale: SCALE,
    });
    this.#showSetting();
    this.dispatchEvent(new CustomEvent('ran', { bubbles: true }));
  }

  /** Shows why the run failed: in the place of the picture, or over it if a part of the run exists. */
  #showTrouble(sentence: string | undefined): void {
    const { entries } = this.#run?.data ?? { entries: [] };
    const trouble = this.byId('trouble');
    trouble.textContent = sentence ?? '';
    trouble.hidden = sentence === undefined;
    const isEmpty = sentence !== undefined && entries.length === 0;
    if (isEmpty) this.pause();
    for (const id of ['picture', 'standing', 'meddle']) {
      this.byId(id).hidden = isEmpty;
    }
    if (isEmpty) this.dispatchEvent(new CustomEvent('ran', { bubbles: true }));
  }

  // ── What is seen ─────────────────────────────────────────────────────────────────────────────────

  #moved(): void {
    const picture = this.picture as Picture;
    const told = this.byId('told');
    told.textContent = describeEntry(picture.data.entries[picture.cursor] as EntryData, []);
    told.setAttribute('aria-live', this.isPlaying ? 'off' : 'polite');
    this.#showFields(picture);
    this.#showButtons();
  }

  /** Shows each process's fields at the cursor, below its lifeline. */
  #showFields({ cursor, layout, width }: Picture): void {
    const scene = this.#scene as Scene;
    const { processes } = this.#moments.after(cursor);
    const left = (column: number) => (xOf({ layout, width }, column) - 8) * SCALE;
    const gap = left(1) - left(0);
    this.byId('standing').innerHTML = layout.columns
      .map((id, column) => {
        const now = processes.get(id) as ProcessNow;
        const fields = scene.fields.flatMap((field) => fieldHtml(now, field, scene.short));
        const life = now.life === 'up' ? '' : `<b>${LIVES[now.life]}</b>`;
        const place = `left:${left(column)}px;width:${gap - 8}px`;
        return `<dl class="${now.life}" style="${place}">${life}${fields.join('')}</dl>`;
      })
      .join('');
  }

  #showSetting(): void {
    const { latencyMs, lossPercent, faults } = this.#setting;
    const own = (this.#scene as Scene).faults.length;
    this.byId('latency-is').textContent = `${latencyMs} ms`;
    this.byId('loss-is').textContent = `${lossPercent} %`;
    const chips = faults.map(
      (fault, i) =>
        `<button type="button" data-remove="${i}" aria-label="Take away: ${escape(describeFault(fault))}">${escape(describeFault(fault))} <span aria-hidden="true">×</span></button>`,
    );
    this.byId('faults').innerHTML = chips.join('');
    // The fault that was added last is at the end of the list, so scroll there.
    this.byId('faults').scrollLeft = faults.length > own ? SCROLL_TO_END_PX : 0;
    this.#showButtons();
  }

  #offerProcesses(ids: readonly ProcessId[]): void {
    const [who, whom] = [this.byId('who'), this.byId('whom')];
    if (who.querySelector('option') !== null) return;
    const options = ids.map((id) => `<option>${escape(id)}</option>`).join('');
    who.innerHTML = options;
    whom.innerHTML = `<option value="">everyone</option>${options}`;
  }

  /** Disables the buttons that would do nothing. */
  #showButtons(): void {
    const who = this.control('who').value;
    const whom = this.control('whom').value;
    const now = this.picture && this.#moments.after(this.picture.cursor).processes.get(who);
    if (now === undefined) return;
    this.control('crash').disabled = now.life === 'down';
    this.control('pause').disabled = now.life !== 'up';
    this.control('restart').disabled = this.#activeFaults(who, 'life').length === 0;
    this.control('cut').disabled = who === whom;
    this.control('heal').disabled = this.#activeFaults(who, 'links').length === 0;
  }

  // ── What people do ───────────────────────────────────────────────────────────────────────────────

  protected override listen(): void {
    super.listen();
    // A finger on the picture scrolls it, and does not turn the page.
    this.setAttribute('data-prevent-swipe', '');
    this.addEventListener('moved', () => this.#moved());
    this.root.addEventListener('click', (event) => {
      const { act = '', remove } = closest(event, 'button')?.dataset ?? {};
      this.#acts[act]?.();
      if (remove === undefined) return;
      this.#change({ faults: this.#setting.faults.toSpliced(Number(remove), 1) });
    });
    for (const [id, key] of SLIDERS) {
      const slider = this.control(id);
      slider.addEventListener('input', () => this.#change({ [key]: Number(slider.value) }));
    }
    for (const id of ['who', 'whom']) {
      this.byId(id).addEventListener('change', () => this.#showButtons());
    }
  }

  readonly #acts: Readonly<Record<string, () => void>> = {
    crash: () => this.#addFault({ kind: 'crash', process: this.#who, atMs: this.#afterCursor }),
    pause: () =>
      this.#addFault({
        kind: 'pause',
        process: this.#who,
        atMs: this.#afterCursor,
        forMs: (this.#scene as Scene).untilMs,
      }),
    restart: () => this.#endFaults('life'),
    cut: () => {
      const whom = this.control('whom').value;
      const ids = this.#run?.data.processes ?? [];
      const others = whom === '' ? ids.filter((id) => id !== this.#who) : [whom];
      this.#addFault({ kind: 'partition', groups: [[this.#who], others], atMs: this.#afterCursor });
    },
    heal: () => this.#endFaults('links'),
    reset: () => {
      const setting = untouched(this.#scene as Scene);
      this.control('latency').value = String(setting.latencyMs);
      this.control('loss').value = String(setting.lossPercent);
      this.#change(setting);
    },
  };

  #change(what: Partial<Setting>): void {
    this.#setting = { ...this.#setting, ...what };
    this.#runAgain();
  }

  #addFault(fault: Fault): void {
    this.#change({ faults: [...this.#setting.faults, fault] });
  }

  /** Ends the chosen process's crashes and pauses, or its partitions, right after the cursor. */
  #endFaults(what: 'life' | 'links'): void {
    const lasting = new Set(this.#activeFaults(this.#who, what));
    const atMs = this.#afterCursor;
    this.#change({
      faults: this.#setting.faults.map((fault) =>
        lasting.has(fault) ? (ended(fault, atMs) ?? fault) : fault,
      ),
    });
  }

  /** The faults that still affect a process at the cursor: its crashes and pauses (`life`), or its cut `links`. */
  #activeFaults(who: ProcessId, what: 'life' | 'links'): readonly Fault[] {
    const atMs = this.#afterCursor;
    return this.#setting.faults.filter(
      (fault) => concerns(fault, who, what) && ended(fault, atMs) !== undefined,
    );
  }

  get #who(): ProcessId {
    return this.control('who').value;
  }

  /** The virtual time, in ms, at which a fault begins or ends if the presenter clicks now. */
  get #afterCursor(): number {
    const { data, cursor } = this.picture as Picture;
    return justAfter(data.entries[cursor]?.at ?? 0);
  }
}

/** Where the cursor goes in a new run: to the same entry if that's still there, or else to the last one that isn't later. */
function cursorAt(
  { data: { entries } }: Pick<SceneRun, 'data'>,
  before: { readonly index: number; readonly at: number },
): number {
  if (entries[before.index]?.at === before.at) return before.index;
  return Math.max(
    0,
    entries.findLastIndex(({ at }) => at <= before.at),
  );
}

/** One field of a process as HTML, or nothing if it has no value. The name `disk x` means the disk's key x. */
function fieldHtml(
  { fields, disk }: ProcessNow,
  name: string,
  short = (text: string) => text,
): readonly string[] {
  const isOnDisk = name.startsWith('disk ');
  const cell = isOnDisk ? disk.get(name.slice('disk '.length)) : fields.get(name);
  if (cell === undefined || cell.value === 'undefined') return [];
  const value = short(cell.value).replace(/^'(.*)'$/, '$1');
  return [`<div><dt>${escape(name.replace('disk ', ''))}</dt><dd>${escape(value)}</dd></div>`];
}

/** The zoom factor on a slide, so that the back of the room can read it. */
const SCALE = 2;
const SCROLL_TO_END_PX = 1_000_000;
const LIVES = { down: 'down', still: 'stands still' } as const;
const SLIDERS = [
  ['latency', 'latencyMs'],
  ['loss', 'lossPercent'],
] as const;

customElements.define('space-time', LiveScene);
