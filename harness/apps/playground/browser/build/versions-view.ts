// The list of an exercise's versions, which covers the page.
import { plural } from '../../../../engine/text/plural.ts';
import { closest, element, fill } from '../../../../web/dom.ts';
import { type Html, html } from '../../../../web/html.ts';
import type { PageExercise } from '../exercise.ts';
import { drafts } from '../work/drafts.ts';
import type { CodeVersion } from '../work/versions.ts';

export interface VersionActions {
  look(version: CodeVersion): void;
  restore(version: CodeVersion): void;
}

export async function showVersions(exercise: PageExercise, actions: VersionActions): Promise<void> {
  const dialog = element<HTMLDialogElement>('versions');
  const listed = await drafts.listVersions(exercise);
  const versions = listed?.toReversed() ?? [];
  const present = drafts.textOf(exercise);
  fill(
    'version-list',
    html`<h1 id="versions-title">Versions of ${exercise.file}</h1>
      <p class="quiet">${listed ? (versions.length > 0 ? SOME : NONE) : UNREADABLE}</p>
      <ol>
        ${versions.map((version, nth) => versionRow(version, nth, present, !exercise.outage))}
      </ol>`,
  );
  element('version-list').onclick = async (event) => {
    const { name, value = '' } = closest<HTMLButtonElement>(event, 'button') ?? {};
    const version = versions[Number(value)];
    if (name === undefined || version === undefined) return;
    if (name === 'look' || name === 'restore') {
      dialog.close();
      return actions[name](version);
    }
    if (!confirm(`Delete this version for good?\n${describeVersion(version)}`)) return;
    await drafts.versions.delete(exercise.id, version);
    await showVersions(exercise, actions);
    // The button that had the focus may have gone with its row. The next version takes that place, or else "Close".
    const rows = [...dialog.querySelectorAll('li')];
    (rows[Number(value)] ?? rows.at(-1) ?? dialog).querySelector('button')?.focus();
  };
  if (!dialog.open) dialog.showModal();
}

function versionRow(version: CodeVersion, nth: number, present: string, hasPoints: boolean): Html {
  const { text, points } = version;
  const score = points === undefined ? 'not tested' : hasPoints && `${points} of 100 points`;
  const lines = plural(text.trimEnd().split('\n').length, 'line');
  const facts = [
    formatTime(version),
    lines,
    score,
    text === present && 'the same as your code now',
  ];
  const button = (name: string, label: string) =>
    html`<button type="button" name="${name}" value="${nth}" aria-describedby="version-${nth}">
      ${label}
    </button>`;
  return html`<li>
    <p id="version-${nth}">
      <b>${version.origin}</b> <span class="quiet">${facts.filter(Boolean).join(' · ')}</span>
    </p>
    ${button('look', 'Look')} ${button('restore', 'Restore')} ${button('delete', 'Delete')}
  </li>`;
}

/** Such as `Before “Start over”, 5 Jan 2027, 14:32`. */
export function describeVersion(version: CodeVersion): string {
  return [version.origin, formatTime(version)].filter(Boolean).join(', ');
}

function formatTime({ time }: CodeVersion): string {
  if (time === undefined) return '';
  return new Date(time).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' });
}

const SOME =
  'Your code is kept here before anything replaces it. That also happens when you restore a version, so you lose nothing by trying one.';
const NONE =
  'There are none yet. Your code is kept here before anything replaces it, such as "Start over" or a file.';
const UNREADABLE = "This browser won't read your versions, perhaps because its storage is off.";
