// What an instructor sends and prints before a workshop, for `npm run room -- --prepare`: the invitation email, a page
// for each seat, and the instructor's notes for a day. In this file, `address` is the URL of the repository that people
// clone, or '' if it has none.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { marked } from 'marked';
import { renderSVG } from 'uqr';
import { Html, html } from '../../web/html.ts';
import { ROOT } from '../../workspace/system/paths.js';
import { formatTime } from './plan/agenda.ts';
import { pickLinkedSections, pickSections, readTeachingNotes } from './plan/sections.ts';
import type { DayStop } from './plan/stop.ts';
import type { TimetableRow } from './plan/draft.ts';
import { countWritingMinutes, type Timetable } from './plan/timetable.ts';

/** The invitation, with what to install at home. */
export function mail(address: string): string {
  return `Subject: Ten minutes before the workshop

Hello,

Please bring a laptop with Node (https://nodejs.org), git and an editor.
Node has to be version 26 or newer. The Wi-Fi may be slow, so type this
at home:

    ${clone(address)}
    cd kata
    npm start

If PowerShell says "running scripts is disabled", type npm.cmd for npm.

You should see a list of exercises. Please send me a screenshot of it.
If you don't see it, send me what "npm run doctor" says.

Can't install anything? Come anyway: you can write the exercises and
run the labs in a browser.

You should be able to read a class in TypeScript. You don't need to know
anything about distributed systems.

See you there!
`;
}

/** A page for each seat. Its number is large, because that's how the instructor finds somebody. */
export function seats(address: string, count: number): string {
  const seat = (number: number) =>
    html`<section class="seat">
      <h1>Seat ${number}</h1>
      <p class="blank">Wi-Fi</p>
      <p class="blank">The room's address, from the projector</p>
      <h2>Nothing installed?</h2>
      <p>
        Open the room's address in a browser, and join as <b>Seat ${number}</b>. If you're stuck,
        press <i>I need help</i>.
      </p>
      <h2>With Node and git</h2>
      <div>
        ${address === '' ? '' : new Html(renderSVG(address, { border: 0 }))}
        <pre>
${clone(address)}
cd kata
npm start -- --room &lt;the room's address&gt;</pre>
      </div>
      <p>
        PowerShell says "running scripts is disabled"? Type <code>npm.cmd</code> for
        <code>npm</code>.
      </p>
      <h2>In each exercise</h2>
      <ol>
        <li>Read its <code>README.md</code>.</li>
        <li>Write one step that's marked <code>TODO</code>, and save.</li>
        <li>Is something red? Read the sentence, then the rows with a ✗.</li>
      </ol>
      <h2>Stuck? In the terminal:</h2>
      <table>
        ${STUCK.map(
          ([what, how]) =>
            html`<tr>
              <td>${what}</td>
              <td><code>${how}</code></td>
            </tr>`,
        )}
      </table>
    </section>`;
  return paper(
    'A page for each seat',
    Array.from({ length: count }, (_, i) => seat(i + 1)),
  );
}

const STUCK = [
  ['A hint', 'h'],
  ['Ask the instructor to come', 'w'],
  ['Step through the run that fails', 'npm run trace'],
  ['Nothing works', 'npm run doctor'],
] as const;

/**
 * The instructor's notes for one day, as HTML: the agenda, and then the stops through which the room walks. `workshop`
 * is the Markdown page with the agenda.
 */
export function notes({ title, origin, rows, farewell }: Timetable, workshop: string): string {
  // A row without slides has the section that it links to in its own notes.
  const withSlides = rows.filter(({ stops }) => stops[0]?.shown.kind === 'slide');
  const guides = [
    pickSections(workshop, (anchor) => anchor === 'how-to-run-each-module'),
    pickLinkedSections(withSlides.map(({ what }) => what).join('\n'), workshop),
  ];
  return paper(`Notes: ${title}`, [
    html`<section class="order">
      <h1>${title}</h1>
      <table>
        <tr>
          <th>time of day</th>
          <th>from</th>
          <th>minutes</th>
          <th>writing</th>
          <th>what</th>
        </tr>
        ${rows.map((row) => renderTableRow(row, origin))}
      </table>
      ${guides.map(markdown)}
    </section>`,
    html`<section class="decks">
      ${rows.map((row) => renderStops(row, origin))}${farewell ? renderStop(farewell, origin, markdown(farewell.notes)) : ''}
    </section>`,
  ]);
}

/** A row of the agenda. Its first cell stays empty, so that the instructor can write in the time of day. */
function renderTableRow(row: TimetableRow, origin: number): Html {
  return html`<tr>
    <td></td>
    <td>${formatTime(origin + row.start)}</td>
    <td>${row.minutes}</td>
    <td>${countWritingMinutes(row) || ''}</td>
    <td>${renderInline(row.what)}</td>
  </tr>`;
}

/** A row as a banner, and below it each of its stops, under the words that the Next button has for it. */
function renderStops({ start, what, minutes, stops }: TimetableRow, origin: number): Html {
  const writing = stops.find(({ clock }) => clock === 'write');
  // The banner says everything about a break.
  const articles = stops
    .filter((stop) => stop.clock !== 'break' || stop.notes)
    .map((stop, i) => {
      const next = stops[i + 1];
      const isRepeated = next?.clock !== undefined && next.notes.startsWith(stop.notes);
      const mistakes = stop === writing ? renderMistakes(stop) : '';
      return renderStop(stop, origin, html`${isRepeated ? '' : markdown(stop.notes)}${mistakes}`);
    });
  return html`${writing ? html`<h1>${writing.chapter}</h1>` : ''}
    <p class="row">${formatTime(origin + start)} · ${renderInline(what)} (${minutes}&nbsp;min)</p>
    ${articles}`;
}

function renderStop({ from, action }: DayStop, origin: number, body: Html): Html {
  return html`<article>
    <h2><time>${formatTime(origin + from)}</time>${action}</h2>
    ${body}
  </article>`;
}

/** The mistakes to look for while people write. */
function renderMistakes({ exercise = '' }: DayStop): Html {
  const missing = `\`solutions/${exercise}/NOTES.md\` is missing. It has likely mistakes, and shortcuts.`;
  return markdown(readTeachingNotes(exercise, /mistakes-to-look-for/) ?? missing);
}

function renderInline(text: string): Html {
  return new Html(String(marked.parseInline(text)));
}

function markdown(text: string): Html {
  return new Html(String(marked.parse(text)));
}

function clone(address: string): string {
  return `git clone ${address === '' ? NO_ADDRESS : address} kata`;
}

export const NO_ADDRESS = '<the address of the kata>';

function paper(title: string, sections: readonly Html[]): string {
  const style = readFileSync(join(ROOT, 'harness/apps/room/browser/paper.css'), 'utf8');
  const head = `<meta charset="utf-8"><title>${title}</title><style>${style}</style>`;
  return `<!doctype html><html lang="en">${head}${html`${sections}`.text}</html>\n`;
}
