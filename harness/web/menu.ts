import { closest } from './dom.ts';

/** Closes a `<details>` of buttons after a choice, on Escape, and when a click or the focus goes elsewhere. */
export function closeLikeMenu(menu: HTMLDetailsElement): void {
  const close = () => {
    menu.open = false;
    menu.querySelector('summary')?.focus();
  };
  // This runs before the button's own listener, which may move the focus on.
  menu.addEventListener('click', (event) => closest(event, 'button') && close(), { capture: true });
  menu.addEventListener('keydown', ({ key }) => key === 'Escape' && close());
  for (const type of ['pointerdown', 'focusin'])
    document.addEventListener(type, ({ target }) => {
      if (!menu.contains(target as Node)) menu.open = false;
    });
}
