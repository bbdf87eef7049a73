// Draws what Build says about the code as a whole: whose it is, what the menu can do with it, and what has become of it.
import { carryInto } from '../../../../teaching/carry/carry.ts';
import { element, fill } from '../../../../web/dom.ts';
import { html } from '../../../../web/html.ts';
import { kataStore } from '../../../../web/storage.ts';
import { formatAddress, MY_CODE } from '../../address.ts';
import { drafts } from '../work/drafts.ts';
import { carryOnPage } from './carry-on-page.ts';
import type { State } from './state.ts';
import { describeVersion } from './versions-view.ts';

/** A button in a note or in the banner, by its value. */
export type CodeAction = 'bring back' | 'download all' | 'take' | 'leave';

/** Shows a sentence at the bottom of Build until the next change, perhaps with a button. */
export function showNote(sentence: string, offer?: 'bring back' | 'download all'): void {
  const canSave = drafts.isWaiting || kataStore.canSave();
  const offersDownload = offer === 'download all' || !canSave;
  fill('note', [
    canSave || offer === 'download all' ? sentence : `${NOT_KEPT} ${sentence}`,
    offer === 'bring back' ? button('bring back', 'Bring back') : '',
    offersDownload ? button('download all', 'Download all') : '',
  ]);
}

/** Only the visitor's own code can be started over. */
export function showMenu({ exercise, text, viewing }: State): void {
  const { stub, blank = stub } = exercise;
  const cargo = carryOnPage(carryInto(exercise))?.carry.cargo;
  const isViewing = viewing !== undefined;
  element('reset').hidden = isViewing || text === stub;
  element('blank').hidden = isViewing || blank === stub || text === blank;
  element('carry').hidden = isViewing || cargo === undefined;
  element('carry').textContent = `Carry my ${cargo}`;
}

/** Shows a banner while the editor has code that's only for looking at. */
export function showViewing({ exercise: { id, lab }, viewing }: State): void {
  const toLab = element<HTMLAnchorElement>('to-lab');
  toLab.hidden = lab === undefined || viewing?.kind === 'version';
  toLab.href =
    viewing?.kind === 'link'
      ? `${formatAddress(id, 'lab')}=${viewing.encoded}`
      : formatAddress(id, 'lab', MY_CODE);
  element('build').toggleAttribute('data-viewing', viewing !== undefined);
  element('code').ariaLabel = viewing ? 'Code to look at' : 'Your code';
  if (viewing === undefined) return void fill('viewing', '');
  const [what, more, take] =
    viewing.kind === 'link'
      ? ['This code came with the link.', "It doesn't count as yours.", 'Make it mine']
      : ["You're looking at a version.", `${describeVersion(viewing.version)}.`, 'Restore'];
  fill(
    'viewing',
    html`<span><b>${what}</b> ${more} You can't edit it, and your own code is unchanged.</span>
      ${button('take', take)} ${button('leave', 'Back to my code')}`,
  );
}

function button(action: CodeAction, label: string) {
  return html`<button type="button" value="${action}">${label}</button>`;
}

const NOT_KEPT = "This browser can't keep your code, so download it before you close the page.";
