import { element } from '../../../web/dom.ts';

/** Shows a test file or a page such as `docs/process.md` over the exercise, if `html` is one. */
export function showGuide(html: string | undefined): void {
  if (typeof html !== 'string') return;
  element('guide').innerHTML = html;
  element('reading').ariaLabel = element('guide').querySelector('h1')?.textContent ?? 'Guide';
  element<HTMLDialogElement>('reading').showModal();
  element('guide').scrollTo(0, 0);
}
