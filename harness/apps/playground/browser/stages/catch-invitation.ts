import { type Html, html } from '../../../../web/html.ts';
import { choice } from '../../../../web/choice.ts';
import { addressOf } from '../../address.ts';
import { labelOf } from '../site/bar.ts';
import type { OutlineEntry } from '../site/outline.ts';
import { catchAddress } from './tour-host.ts';

/** The stage "Break it" of an exercise whose only game is "Catch the bugs", which has a page of its own. */
export function showCatchInvitation(screen: HTMLElement, entry: OutlineEntry): void {
  screen.innerHTML = html`<header class="article-head">
      <p class="label">${labelOf(entry)}</p>
      <h1>Break it</h1>
      <p class="article-question">
        We have written programs for this exercise that each have one bug. Can you find the events
        that expose them?
      </p>
    </header>
    <ul class="choices">
      ${catchChoice(entry)}
      ${choice(addressOf(entry.name, 'build'), 'Go straight to the code', 'You can come back to the game at any time.')}
    </ul>`.text;
}

export function catchChoice(entry: OutlineEntry): Html {
  return choice(
    catchAddress(entry.name),
    'Catch the bugs',
    'Put a run together in which a buggy program acts differently from the right one.',
  );
}
