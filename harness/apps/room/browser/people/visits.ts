// Answers the buttons with which the instructor visits somebody: Code, Close and Helped.
import { closest } from '../../../../web/dom.ts';
import { type Html, html } from '../../../../web/html.ts';
import type { CodeReview } from '../../code/code-review.ts';
import type { Classroom } from '../../seat.ts';
import { renderCodeNotice, renderCodeReview } from './review.ts';

interface Visit {
  readonly who: string;
  /** The last name that they had, in case they leave. */
  name: string;
  /** The button that gets the focus back. There's none after a click with the mouse, so that Space means Next again. */
  readonly opener: HTMLElement | undefined;
  review: CodeReview | { readonly kind: 'pending' | 'lost' };
}

export class SeatVisits {
  readonly #redraw: () => void;
  #visit: Visit | undefined;

  /** @param redraw Called whenever `render` has something else to show */
  constructor(redraw: () => void) {
    this.#redraw = redraw;
    document.addEventListener('click', (event) => {
      const button = closest(event, 'button');
      // The second half of a double click could hit the person who has moved up in the list.
      if (button === null || event.detail > 1) return;
      const { code, helped, close } = button.dataset;
      if (code !== undefined) void this.#open(code, event.detail === 0 ? button : undefined);
      if (helped !== undefined) void post('helped', helped);
      if (helped !== undefined || close !== undefined) this.close();
    });
    document.addEventListener('keydown', ({ key }) => {
      if (key === 'Escape') this.close();
    });
  }

  get isOpen(): boolean {
    return this.#visit !== undefined;
  }

  close(): void {
    if (this.#visit === undefined) return;
    const { opener } = this.#visit;
    this.#visit = undefined;
    this.#redraw();
    opener?.focus();
  }

  /** The code that's open, if any. It disappears as soon as its author stops showing it. */
  render({ people }: Classroom): Html {
    if (this.#visit === undefined) return html``;
    const visit = this.#visit;
    const { review } = visit;
    const latest = people.find(({ who }) => who === visit.who);
    visit.name = latest?.name ?? visit.name;
    if (latest?.shownVersion === undefined) return renderCodeNotice(visit, NOTICES['not shown']);
    if (review.kind !== 'shown') return renderCodeNotice(visit, NOTICES[review.kind]);
    return renderCodeReview(
      visit,
      review,
      latest.shownVersion === review.codeVersion ? undefined : latest,
    );
  }

  async #open(who: string, button: HTMLElement | undefined): Promise<void> {
    const visit: Visit = {
      who,
      name: '',
      opener: this.#visit ? this.#visit.opener : button,
      review: { kind: 'pending' },
    };
    this.#visit = visit;
    this.#redraw();
    document.querySelector<HTMLElement>('[data-close]')?.focus();
    visit.review = (await post<CodeReview>('code', who)) ?? { kind: 'lost' };
    this.#redraw();
  }
}

/** The room's answer, or undefined if it doesn't answer. */
async function post<Answer>(route: string, who: string): Promise<Answer | undefined> {
  try {
    const sent = { method: 'POST', body: JSON.stringify({ who }) };
    const response = await fetch(`${location.pathname}/${route}`, sent);
    return response.ok ? ((await response.json()) as Answer) : undefined;
  } catch {
    return undefined;
  }
}

const NOTICES = {
  pending: 'Comparing the code with the solution…',
  'not shown': 'This code is no longer shown. To see it, ask its author to choose Show my code.',
  lost: "The room doesn't answer. Close this, and try again when the room is back.",
};
