import { element } from '../../../web/dom.ts';

/** Shows a page such as `exercises/PROCESS.md` over the exercise, if `html` is one. */
export function showGuide(html: string | undefined): void {
  if (typeof html !== 'string') return;
  element('guide').innerHTML = html;
  element<HTMLDialogElement>('reading').showModal();
  element('guide').scrollTop = 0;
}
