// Blanks the projector and the other screens, from either of the instructor's windows. The shared value names what was
// shown at that moment, so going on ends the blanking, even for a window that's only opened later.
import type { Projected } from '../overview.ts';
import { BLANKED } from '../screen-relay.ts';
import { shared } from './shared-values.ts';

export class Blanking {
  readonly #draw: (isBlank: boolean) => void;
  /** What this window shows, as JSON. */
  #place: string | undefined;

  constructor(draw: (isBlank: boolean) => void) {
    this.#draw = draw;
    shared.watch(() => draw(this.#isBlank));
  }

  /** Has to be told whatever the window shows. */
  moveTo(shown: Projected['shown'], fragment: Projected['fragment']): void {
    this.#place = JSON.stringify([shown, fragment]);
    // Otherwise Back would blank the projector again.
    if (!this.#isBlank) shared.set(BLANKED, '');
    this.#draw(this.#isBlank);
  }

  toggle(): void {
    shared.set(BLANKED, this.#isBlank ? '' : (this.#place ?? ''));
  }

  get #isBlank(): boolean {
    return shared.get(BLANKED) === this.#place;
  }
}
