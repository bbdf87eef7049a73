// The lecturer's answer key to all sheets of a quiz.
import { markText } from '../../../teaching/marking/mark.ts';
import {
  type FittingChange,
  type ListedLine,
  nameOfLine,
  type QuizQuestion,
} from '../../../teaching/quiz/quiz.ts';
import { type Html, html } from '../../../web/html.ts';
import { type Exercise, headingOf } from '../../../workspace/exercises/catalog.ts';
import { codePointsOf } from '../marks/scores.ts';
import { PART_POINTS, QUESTION_POINTS, QUIZ_POINTS, RULE_ONLY_POINTS } from './points.ts';
import { printPage } from './print-page.ts';
import type { Paper } from './sheets.ts';

export function keyPage(exercise: Exercise, keys: readonly Html[]): string {
  const title = `Answer key: ${headingOf(exercise)}`;
  const scale = SCALE.map(
    (cells) =>
      html`<tr>
        ${cells.map((cell) => html`<td>${cell}</td>`)}
      </tr>`,
  );
  return printPage(
    title,
    html`<h1>${title}</h1>
      <p>Each question has ${QUESTION_POINTS} points, and a sheet has ${QUIZ_POINTS}.</p>
      <table class="scale">
        <tr>
          <th>part</th>
          <th>points</th>
          <th>for an answer that</th>
        </tr>
        ${scale}
      </table>
      <p>
        We only try some kinds of change, so check any other answer against the code. A change can
        also do other harm than we describe. Our example comes from a run of the tests, which has
        more events than the table, and students needn't give one. If a hand-in doesn't have full
        marks, its original code may be wrong as well.
      </p>
      ${keys}`,
  );
}

/** One student's part of the page, which printed.ts has to find again. `handIn` is a hash of their file. */
export function renderQuizKey({ name, grade, quiz, whyOurs }: Paper, handIn: string): Html {
  return html`<section class="answers">
    <h2 data-hand-in="${handIn}">
      ${name} <span>hand-in: ${markText({ ...grade, points: codePointsOf(grade) })}</span>
    </h2>
    ${whyOurs ? html`<p><b>These questions are about our solution, because ${whyOurs}.</b></p>` : ''}
    <ol>
      ${quiz.questions.map((each) => answer(each, quiz.listing))}
    </ol>
  </section>`;
}

function answer({ unchanged, fitting }: QuizQuestion, listing: readonly ListedLine[]): Html {
  // A change of a given function may fit too, but that isn't on the sheet.
  const changes = listing.flatMap((listed) =>
    fitting
      .filter((each) => nameOfLine(each) === nameOfLine(listed))
      .map((each) => ({ ...each, text: listed.text })),
  );
  const lines = changes.map(({ text, what, ...place }) => {
    const line = nameOfLine(place);
    return html`<p class="change">Line ${line}: <code>${text.trim()}</code> <i>It ${what}.</i></p>`;
  });
  return html`<li>
    <p><b>The original does (${PART_POINTS.original} points):</b> ${unchanged}</p>
    <p>
      <b>The change (${PART_POINTS.line} points${lines.length > 1 ? ' for any of these' : ''}):</b>
    </p>
    ${lines}
    <p><b>What can go wrong (${PART_POINTS.harm} points):</b></p>
    ${explanations(changes)}
  </li>`;
}

/** Changes that break the same rule share a paragraph, with the shortest of their examples. */
function explanations(changes: readonly FittingChange[]): readonly Html[] {
  const storyOf = ({ consequence, harm }: FittingChange) => consequence ?? harm;
  const stories = [...new Set(changes.map(storyOf))];
  return stories.map((story) => {
    const alike = changes.filter((each) => storyOf(each) === story);
    const lines = [...new Set(alike.map(nameOfLine))];
    const label = stories.length > 1 ? `With line ${lines.join(' or ')}: ` : '';
    const [example] = alike
      .flatMap(({ harm }) => harm ?? [])
      .toSorted((a, b) => a.length - b.length);
    if (example === undefined) return html`<p class="change">${label}${NO_HARM}</p>`;
    return html`<p class="change">
      ${label}${alike[0]?.consequence ?? NO_CONSEQUENCE} <i>In one run: ${example}</i>
    </p>`;
  });
}

const SCALE = [
  ['The original does', PART_POINTS.original, "says the same as ours, in the student's own words"],
  ['The change', PART_POINTS.line, 'names a line and a change of it that gives the table'],
  [
    'What can go wrong',
    PART_POINTS.harm,
    'leads from the change to what a client or another server then gets wrong',
  ],
  ['', RULE_ONLY_POINTS, 'only names the broken rule'],
  ['', 0, 'retells the table'],
];

const NO_HARM =
  "This gives the same table, but we have no run for it. Accept the harm of another listed change, or judge the student's reasoning.";
const NO_CONSEQUENCE =
  "This exercise has no model answers, so judge what follows from the tests' finding.";
