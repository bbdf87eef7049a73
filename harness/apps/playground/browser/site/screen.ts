import { element } from '../../../../web/dom.ts';

/** Shows one child of `<main>`, and hides the others. */
export function showScreen(id: 'home' | 'loading' | 'article' | 'game' | 'build'): HTMLElement {
  for (const screen of element('screens').children)
    screen.toggleAttribute('hidden', screen.id !== id);
  document.body.dataset['screen'] = id;
  return element(id);
}

/** Has the keyboard and screen readers begin at the heading of a screen or a section, unless the focus is inside already. */
export function focusHeading(part: Element): void {
  if (part.contains(document.activeElement)) return;
  // A game has no heading until its worker has answered.
  const target = (part.querySelector('h1, h2') ?? part) as HTMLElement;
  target.tabIndex = -1;
  target.focus({ preventScroll: true });
}
