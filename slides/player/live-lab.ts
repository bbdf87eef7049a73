// The element that puts an exercise's lab on a slide. harness/web/lab draws it, as it does on the playground's page.
import * as v from 'valibot';
import type { LabSettings } from '../../harness/teaching/lab/controls.ts';
import type { InteractiveLab, LabOutcome } from '../../harness/teaching/lab/interactive-lab.ts';
import { LabBench } from '../../harness/web/lab/lab-bench.ts';
import { LAB_EVENT } from '../../harness/web/room-player.ts';
import { sentenceOf } from '../scenes/scene.ts';
import { shareKeysWithDeck } from './lab-keys.ts';
import {
  type LabAttributes,
  parseLabSlide,
  SLIDE_SEED,
  splitStops,
  STALL_MAP,
} from './lab-slide.ts';
import { LIVE_LAB_STYLE, PROJECTED_BENCH_STYLE } from './lab-style.ts';
import { loadSlideLab } from './labs.ts';
import { fileOf, runMineInLab, whenSaved } from './mine.ts';
import { isMine } from './space-time-story.ts';

/** What a copy of a lab tells the others. `name` says which lab of which deck it is. */
export type LabState = v.InferOutput<typeof LabState>;
export const LabState = v.object({
  name: v.string(),
  stop: v.number(),
  settings: v.record(
    v.string(),
    v.union([v.boolean(), v.number(), v.string(), v.pipe(v.array(v.string()), v.readonly())]),
  ),
});

/** A copy has reached a stop, and asks whether somebody has used a control there before. */
interface LabQuestion {
  readonly askedAt: number;
}

/**
 * `<live-lab exercise="07" settings="cut=s3-s4 | preVote=true" controls="cut preVote">`. Each stop after the first is a
 * fragment of the slide, so a clicker goes through them, and each is printed on a page of its own.
 */
class LiveLab extends HTMLElement {
  /** Resolves once the lab is drawn, or says why it can't be. */
  loaded: Promise<void> | undefined;
  #bench: LabBench | undefined;
  /** Runs the solution or the attendee's file. It rejects if that can't be run. */
  #run!: (settings: LabSettings) => Promise<LabOutcome>;
  #settings: LabSettings = {};
  #shownStop = -1;
  /** Whether somebody has used a control at this stop, in any window. */
  #isTouched = false;
  #otherWindows!: BroadcastChannel;

  get state(): LabState {
    const name = `${document.title}, lab ${listLabs().indexOf(this)}`;
    return { name, stop: this.#shownStop, settings: this.#settings };
  }

  /** Takes the settings of another copy of this lab. A preview is a stop ahead, and has to stay there. */
  follow({ name, stop, settings }: LabState): void {
    const own = this.state;
    if (this.#bench === undefined || name !== own.name || stop !== own.stop) return;
    if (JSON.stringify(settings) === JSON.stringify(own.settings)) return;
    this.#isTouched = true;
    void this.#moveControls(settings);
  }

  connectedCallback(): void {
    // For printing, reveal.js takes each slide out and puts it in again.
    if (this.loaded !== undefined) return;
    this.attachShadow({ mode: 'open' }).innerHTML = INSIDE;
    const attributes = this.readAttributes();
    // A copy for printing comes with its fragments.
    if (this.querySelector('.fragment') === null)
      this.innerHTML = '<i class="fragment"></i>'.repeat(splitStops(attributes).length - 1);
    this.loaded = this.#load(attributes).catch((error: unknown) => {
      this.#part('refusal').textContent = sentenceOf(error);
    });
  }

  protected readAttributes(): LabAttributes {
    return Object.fromEntries([...this.attributes].map(({ name, value }) => [name, value]));
  }

  async #load(attributes: LabAttributes): Promise<void> {
    const loaded = await loadSlideLab(attributes['exercise']);
    const lab = loaded.interactiveLab(loaded.code);
    const { controls, stops } = parseLabSlide(lab, attributes);
    this.#buildBench(lab, controls);
    this.#run = async (settings) => lab.run(settings, SLIDE_SEED);
    if (isMine(this)) {
      this.#part('whose-code').textContent = `This runs your ${fileOf(loaded)}.`;
      this.#run = (settings) => runMineInLab(loaded.exercise, settings, SLIDE_SEED);
      whenSaved(loaded.exercise, () => void this.#simulate(this.#settings));
    }
    const fragments = { subtree: true, attributeFilter: ['class'] };
    new MutationObserver(() => void this.#followFragments(stops)).observe(this, fragments);
    await this.#followFragments(stops);
  }

  #buildBench({ controls, model, start }: InteractiveLab, free: readonly string[]): void {
    const host = this.#part('bench');
    this.#otherWindows = this.#joinOtherWindows();
    this.#bench = new LabBench(host, {
      controls,
      model,
      free,
      settings: start,
      onChange: (settings) => {
        this.#isTouched = true;
        void this.#simulate(settings);
        this.#otherWindows.postMessage(this.state);
      },
    });
    host.shadowRoot!.querySelector('style')!.append(PROJECTED_BENCH_STYLE);
    shareKeysWithDeck(host);
  }

  /** The speaker view and a room's previews are copies of the deck, which only follow its slides and fragments. */
  #joinOtherWindows(): BroadcastChannel {
    const channel = new BroadcastChannel(this.state.name);
    channel.addEventListener('message', ({ data }: MessageEvent<LabState | LabQuestion>) => {
      // A room has replaced this lab's deck with another.
      if (!this.isConnected) return channel.close();
      if (!('askedAt' in data)) return this.follow(data);
      if (this.#isTouched && data.askedAt === this.#shownStop) channel.postMessage(this.state);
    });
    return channel;
  }

  async #followFragments(stops: readonly LabSettings[]): Promise<void> {
    const stop = this.querySelectorAll('.fragment.visible').length;
    if (stop === this.#shownStop) return;
    this.#shownStop = stop;
    this.#isTouched = false;
    this.#otherWindows.postMessage({ askedAt: stop } satisfies LabQuestion);
    await this.#moveControls(stops[stop]!);
  }

  #moveControls(settings: LabSettings): Promise<void> {
    this.#bench!.showSettings(settings);
    return this.#simulate(settings);
  }

  async #simulate(settings: LabSettings): Promise<void> {
    this.#settings = settings;
    // A public screen may answer this event with the instructor's settings, whose run then ends before this one.
    document.dispatchEvent(new Event(LAB_EVENT));
    const isOutdated = () => settings !== this.#settings;
    try {
      const outcome = await this.#run(settings);
      if (!isOutdated()) this.#bench!.showOutcome(dropSmallPrint(outcome));
    } catch (error) {
      if (isOutdated()) return;
      this.#part('trouble').textContent = sentenceOf(error);
      this.#bench!.showTrouble();
    }
  }

  #part(id: string): HTMLElement {
    return this.shadowRoot!.getElementById(id)!;
  }
}

class StallMap extends LiveLab {
  protected override readAttributes(): LabAttributes {
    return STALL_MAP;
  }
}

/** Resolves once all labs of the deck are drawn. */
export async function waitForLabs(): Promise<void> {
  for (const { loaded } of listLabs()) await loaded;
}

function dropSmallPrint({ picture, ...outcome }: LabOutcome): LabOutcome {
  const lanes = picture.lanes
    .filter(({ smallPrint }) => smallPrint !== 'lane')
    .map((lane) => (lane.smallPrint === 'detail' ? { ...lane, detail: '' } : lane));
  return { ...outcome, picture: { ...picture, lanes } };
}

export function listLabs(): readonly LiveLab[] {
  return [...document.querySelectorAll<LiveLab>('live-lab, stall-map')];
}

const INSIDE = `<style>${LIVE_LAB_STYLE}</style>
<div id="bench"><p id="trouble" slot="trouble" role="status"></p></div>
<p id="refusal" role="status"></p>
<footer id="whose-code"></footer>`;

customElements.define('live-lab', LiveLab);
customElements.define('stall-map', StallMap);
