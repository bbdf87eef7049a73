import { SpaceTime } from '../../../web/space-time/space-time.ts';
import type { TraceData } from '../../../engine/story/trace-data.ts';

interface ShowOptions {
  /** The entries at which the cursor stops, if not at each. */
  readonly stops?: readonly number[] | undefined;
  readonly isWhole?: boolean;
}

/**
 * The space-time diagram in the stage Build, beside the cluster. It has the keys of the trace page's diagram, but fewer
 * buttons, which fit on one line. Its cursor can be limited to `stops`, such as the ends of the model checker's steps.
 */
export class RunView extends SpaceTime {
  protected override inside(): string {
    return super.inside(`<style>${STYLE}</style>`);
  }

  #stops: readonly number[] = [];

  override goBy(steps: number): void {
    const { picture } = this;
    if (picture === undefined || this.#stops.length === 0) return super.goBy(steps);
    this.#goToStop(this.#stops.findIndex((stop) => stop >= picture.cursor) + steps);
  }

  #goToStop(nth: number): void {
    const stop = this.#stops[nth];
    if (stop !== undefined) this.picture?.goTo(this.picture.layout.shownFrom(stop, -1));
  }

  /**
   * Plays from the start if the cursor is at the violation, where a counterexample opens. The entries after that don't
   * matter.
   */
  override play(): void {
    const { picture } = this;
    this.pause();
    if (picture && picture.cursor >= (picture.data.marks.at(-1) ?? Infinity)) picture.goToFirst();
    super.play();
  }

  /** A hidden diagram can't scroll to its cursor, so it catches up when it gets a size. */
  protected override resized(): void {
    this.picture?.goTo(this.picture.cursor);
    super.resized();
  }

  /**
   * Shows a run at its violation, with only the events that can have led there. With `isWhole`, it shows all events.
   */
  tell(data: TraceData, label: string, { stops = [], isWhole = false }: ShowOptions): void {
    this.pause();
    this.#stops = stops;
    const cursor = data.marks.at(-1) ?? data.entries.length - 1;
    const nothing = new Set<string>();
    const filter = { hiddenProcesses: nothing, hiddenTypes: nothing, disk: false, timers: false };
    this.show(data, { filter, cursor, label, hasSummary: !isWhole });
    const showsPast = data.marks.length > 0 && !isWhole;
    if (this.picture?.showsPast === !showsPast) this.togglePast();
  }
}

// These rules have to override the element's own style, so they repeat ids for a higher specificity.
const STYLE = `
#controls#controls { flex-wrap: nowrap; gap: 4px; padding: 6px 8px; font-size: 13px; }
#controls :is([data-act='first'], [data-act='last'], #speed, #past) { display: none; }
#controls #seek { flex: 1 1 40px; width: 40px; min-width: 40px; }
#controls #where { min-width: 0; padding: 0 6px; }
#controls#controls #play { display: block; }
#controls#controls :is(#mark-before, #mark-after) { display: none; }
@container (max-width: 480px) { #controls #where { display: none; } }
#views#views { display: var(--views, flex); }
`;

customElements.define('space-time', RunView);
