// The button "Merge two entries" and its question, for somebody who has joined with a second browser or checkout.
import { element, fill } from '../../../../web/dom.ts';
import { html } from '../../../../web/html.ts';
import type { Desk, MergeEntry } from '../../overview.ts';
import type { Steering } from '../steering.ts';

export class Merging {
  readonly #steering: Steering;
  readonly #question = element<HTMLDialogElement>('merging');
  readonly #fields = ['merge-who', 'merge-other'].map(element<HTMLSelectElement>);

  constructor(steering: Steering) {
    this.#steering = steering;
    this.#question.addEventListener('close', () => steering.cover(false));
  }

  draw(desk: Desk | undefined): void {
    element('merge').hidden = !desk?.people.length && !desk?.collected;
  }

  /** The lists are only fetched once, so that they don't change while the instructor chooses. */
  async ask(): Promise<void> {
    const response = await fetch(`${location.pathname}/entries`).catch(() => undefined);
    const entries = response?.ok ? ((await response.json()) as readonly MergeEntry[]) : [];
    const options = entries.map(
      (each) => html`<option value="${each.who}">${describeEntry(each)}</option>`,
    );
    for (const field of this.#fields) {
      fill(field, [html`<option value="">Choose an entry</option>`, ...options]);
      field.value = '';
    }
    fill('not-merged', response?.ok ? '' : NO_ANSWER);
    this.#question.showModal();
    this.#steering.cover(true);
  }

  close(): void {
    this.#question.close();
  }

  async confirm(): Promise<void> {
    const [who, other] = this.#fields.map(({ value }) => value);
    if (!who || !other || who === other) return void fill('not-merged', CHOOSE_TWO);
    const sent = { method: 'POST', body: JSON.stringify({ who, other }) };
    const response = await fetch(`${location.pathname}/merge`, sent).catch(() => undefined);
    if (response?.ok) this.close();
    else fill('not-merged', (await response?.text()) ?? NO_ANSWER);
  }
}

function describeEntry({ name, isAway, hasHandedIn }: MergeEntry): string {
  return `${name} (${isAway ? 'away' : 'here'}${hasHandedIn ? ', has handed in' : ''})`;
}

const CHOOSE_TWO = 'Choose two different entries.';
const NO_ANSWER = "The room doesn't answer. Start it again, and then try once more.";
