import { SpaceTime } from '../../../web/space-time/space-time.ts';
import type { TraceData } from '../../../engine/story/trace-data.ts';

interface Telling {
  /** The entries at which the cursor stops, if not at each. */
  readonly stops?: readonly number[] | undefined;
  readonly isWhole?: boolean;
}

/** The history of a run, beside its cluster: the same keys, and the buttons on one line. */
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

  /** A counterexample opens at its last mark, and the entries after that don't matter. */
  override play(): void {
    const { picture } = this;
    this.pause();
    if (picture && picture.cursor >= (picture.data.marks.at(-1) ?? Infinity)) picture.goToFirst();
    super.play();
  }

  /** While the diagram is hidden, it can't scroll to its cursor. */
  protected override resized(): void {
    this.picture?.goTo(this.picture.cursor);
    super.resized();
  }

  /** Shows where a promise broke, and only what can have led there. A run that somebody chose is shown whole. */
  tell(data: TraceData, label: string, { stops = [], isWhole = false }: Telling): void {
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

// The element's own style comes first, so these are a little more exact.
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
