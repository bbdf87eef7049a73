// The home page's lines about the visitor's own work: how to open a download, and why to make one.
import { fill } from '../../../../web/dom.ts';
import { html } from '../../../../web/html.ts';
import { findOtherCourses, isProjected, kataStore } from '../../../../web/storage.ts';

/** What start.ts asks of the second script. `copy` is followed by the path of another course. */
export type WorkAction = 'open' | 'download' | `copy ${string}`;

export function showOwnWork(hasWork: boolean): void {
  const button = (action: WorkAction, label: string) =>
    html`<button type="button" value="${action}">${label}</button>`;
  const others = isProjected ? [] : findOtherCourses(kataStore);
  fill('own-work', [
    html`<p>
      ${hasWork ? [MAY_CLEAR, button('download', 'Download all')] : 'Have you brought a download?'}
      ${button('open', 'Open')}
    </p>`,
    ...others.map(
      (path) =>
        html`<p>You also have code at ${path} ${button(`copy ${path}`, 'Copy it here')}</p>`,
    ),
  ]);
}

const MAY_CLEAR =
  'A browser may clear your work, such as after a week away or when a private window closes, so a download is your backup.';
