// The texts of "Catch the bugs" about the bugs, each of which is a mutant of the solution: their list, the news that
// one was caught, hints, and why a row of the player's run doesn't count. page-view.ts puts them on the page.
import { moveIn, YOUR_RUNS } from '../../../teaching/catch/game.ts';
import { type Schedule, readSchedule } from '../../../teaching/scripted/schedule.ts';
import { plural } from '../../../engine/text/plural.ts';
import type { Gift } from '../../tour/browser/credit.ts';
import { type Html, html } from '../../../web/html.ts';
import type { Mismatch } from '../mismatch.ts';
import { type Bug, type Deviation, SOLUTION } from '../mutants.ts';
import { catchable, exercise } from './case.ts';
import { controlAttributes } from './run-view.ts';
import { collection } from './trophies.ts';

const { bugs, best, promises, game } = exercise;

/** The shortest known run that catches a bug, if the search has found one. */
export function shortestFor({ title }: Bug): Schedule | undefined {
  const run = best.shortest[title];
  return run === undefined ? undefined : readSchedule(run);
}

const rowsFor = (bug: Bug) => shortestFor(bug)?.rows.length ?? 0;
/**
 * The index of the button that begins a bug's shortest run. It breaks ties, because people try the first button first.
 */
function buttonFor(bug: Bug): number {
  const { columns = [], rows = [] } = shortestFor(bug) ?? {};
  const { move } = moveIn(rows[0]?.deed ?? '', columns, game) ?? {};
  return game.moves.findIndex((each) => each === move);
}
const byRows = catchable.toSorted((a, b) => rowsFor(a) - rowsFor(b) || buttonFor(a) - buttonFor(b));
const classics = byRows.filter(({ classic }) => classic).slice(0, 2);

/**
 * The three bugs that the page begins with: up to two classic mistakes, and other bugs for the remaining places. Of
 * each kind, those with the shortest runs are chosen.
 */
export const wanted = [
  ...byRows.filter((bug) => !classics.includes(bug)).slice(0, 3 - classics.length),
  ...classics,
];

/** Why a row doesn't count, or why an answer in it was replaced. */
export function renderMismatch({ columns, rows }: Schedule, mismatch: Mismatch): Html {
  const { row, title, sentence, how, fans } = mismatch;
  const { rule = '' } = moveIn(rows[row]?.deed ?? '', columns, game)?.move ?? {};
  if (title !== SOLUTION)
    return html`<b>Row ${row + 1} doesn't count: right programs differ here.</b> ${rule}`;
  if (how === 'impossible')
    return html`<b>Row ${row + 1} can't happen:</b> ${sentence.replace(/\.?$/, '.')}`;
  const fan = fans[0] ? ` Yours is the answer of the bug that ${fans[0].title}.` : '';
  return html`<b>Right code answers differently in row ${row + 1}.</b> ${rule}${fan}`;
}

/** Announces one newly caught bug: a wanted one, or else the one that needed most rows. */
export function news(fresh: readonly Deviation[]): Html | '' {
  const worth = ({ title, row }: Deviation) =>
    row + 100 * Number(wanted.some((b) => b.title === title));
  const [first] = fresh.toSorted((a, b) => worth(b) - worth(a));
  if (first === undefined) return '';
  return html`<b>Row ${first.row + 1} caught the bug that ${first.title}.</b> With that bug:
    ${first.sentence}`;
}

/** Why some of the run's catches aren't the player's. */
export function explainGift({ by }: Gift, unearned: number): string {
  const source = by === 'link' ? 'a link' : 'us';
  return `This run began with rows from ${source}, which catch ${plural(unearned, 'bug')}. Their catches aren't yours, so this can't be your best run. Start over to earn it all.`;
}

/** What's left to do when the page has set up a bug's run without its last row. */
export function hint(bug: Bug): Html {
  const { columns = [], rows = [] } = shortestFor(bug) ?? {};
  const { deed = '', answers = [] } = rows.at(-1) ?? {};
  const { means = '' } = moveIn(deed, columns, game)?.move ?? {};
  const cells = [...answers].map(([id, words]) => `${id}: ${words}`).join(', ');
  return html`<b>Row ${rows.length} can catch the bug that ${bug.title}.</b> Try “${means}”.
    <details>
      <summary>Show the row</summary>
      ${deed}${cells && ` (${cells}, and none for the others)`}
    </details>`;
}

/** A list of bugs as folds. A caught bug shows what it did, and any other shows the guarantee that it breaks. */
export function renderBugs(some: readonly Bug[], caught: readonly Deviation[]): readonly Html[] {
  const known = collection();
  return some.map((bug) => {
    const deviation = caught.find(({ title }) => title === bug.title);
    const isOwn = known.has(bug.title);
    const row = deviation && `row ${deviation.row + 1}`;
    const when = isOwn ? `✓ ${row ?? 'earlier'}` : row ? `(${row}, not by you)` : '';
    const help = catchable.includes(bug)
      ? html`It takes ${plural(rowsFor(bug), 'row')}.
          <button ${controlAttributes('hint', { index: bugs.indexOf(bug) })}>
            Give me a hint
          </button>`
      : `We know no run for it. It takes ${bug.needs ?? 'more than these moves'}.`;
    return html`<details name="bug" class="bug ${isOwn ? 'caught' : ''}">
      <summary><b>Bug:</b> ${bug.title} <b>${when}</b></summary>
      <p>
        ${deviation ? deviation.sentence : `It breaks this guarantee: ${promises[bug.breaks] ?? ''}`}
      </p>
      <p>${deviation ? bug.lesson : help}</p>
    </details>`;
  });
}

/** The commands that show a run as a test. */
export function commands(caught: readonly Deviation[]): readonly Html[] {
  const [last] = caught.toSorted((a, b) => b.row - a.row);
  const bug = bugs.find(({ title }) => title === last?.title);
  const test = `npm test ${exercise.number} ${YOUR_RUNS}`;
  const lines = [
    ['Does your own code pass?', test],
    ['It holds for the solution:', `${test} -- --from solutions`],
    ...(bug ? [['It fails for a bug:', `${bug.command} -- --only ${YOUR_RUNS}`]] : []),
  ];
  return lines.map(([what = '', type = '']) => html`<p>${what} <code>${type}</code></p>`);
}
