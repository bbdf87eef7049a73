// The HTML page that each student gets from `npm run grade -- --feedback`. For each exercise, it has the mark, the step
// to look at first, a counterexample, the verdict on each guarantee, and the student's code.
import { MARKS } from '../../../engine/checks/verdict.ts';
import { layOutCalls } from '../../../engine/counterexample/code-listing/lay-out-calls.ts';
import type { Recording } from '../../../engine/counterexample/code-listing/recording.ts';
import type { TraceData } from '../../../engine/counterexample/trace-data.ts';
import { splitFiles } from '../../../teaching/attempt/own-files.ts';
import { hasSteps, writtenSteps } from '../../../teaching/attempt/steps.ts';
import type { Achievement } from '../../../teaching/guarantee/achievement.ts';
import { GRADING_POLICY, markText } from '../../../teaching/marking/mark.ts';
import { passes } from '../../../teaching/marking/marking.ts';
import { scorecardHtml } from '../../../teaching/projects/scorecard.ts';
import { Html, html, renderFold } from '../../../web/html.ts';
import { turnsHtml } from '../../../web/turns.ts';
import { type Exercise, headingOf, numberOf } from '../../../workspace/exercises/catalog.ts';
import { guaranteeTable } from '../../../workspace/exercises/guarantee-table.ts';
import type { ReviewedStep } from '../../diff/suspects.ts';
import { hasMark, isThere, sumOf } from '../judging/grade-checkout.ts';
import { explainPenalty } from '../marks/corrections.ts';
import { explainQuiz, nameOfScore } from '../marks/scores.ts';
import { weightsIn } from '../reports/grade-table.ts';
import { aboutFile, type ExerciseReport, type StudentReport } from '../reports/student-report.ts';
import { drawViolation, renderPage, renderTable } from './page.ts';
import { failureFactsOf } from '../../../engine/counterexample/failure-facts.ts';

/** One exercise of one person, with what their page shows besides the grade. */
export interface Reviewed {
  readonly exercise: Exercise;
  readonly grade: ExerciseReport;
  /** The joined text of their files. Undefined if it isn't at hand, or can't be read. */
  readonly code?: string | undefined;
  /** The step that `npm run diff` says to look at first. */
  readonly step?: ReviewedStep | undefined;
  /** The run that breaks the guarantee in the grade's `focus`. */
  readonly trace?: TraceData | undefined;
  /** The recorded calls of their code in that run. */
  readonly recording?: Recording | undefined;
  /** The scorecard, if this is a project that passes. */
  readonly achieved?: Achievement | undefined;
}

/** What somebody gets back. It names nobody else, and no folder of the instructor's. */
export function personPage(
  person: StudentReport,
  all: readonly Reviewed[],
  version: string,
): string {
  const { name, points, of, notice } = person;
  const marks = all.map(
    ({ exercise, grade }) =>
      html`<tr>
        <td><a href="#${exercise.id}">${headingOf(exercise)}</a></td>
        <td>${hasMark(grade) ? markText(grade) : `no readable ${exercise.file} was handed in`}</td>
      </tr>`,
  );
  return renderPage(
    `${name}: ${points} of ${of} points`,
    html`${notice === undefined ? '' : html`<p>${notice}</p>`}
      ${all.length > 1 ? renderTable(marks) : ''}
      ${weightsIn(person) && html`<p>${weightsIn(person)}</p>`}
      ${all.filter(({ grade }) => hasMark(grade) || grade.comment).map(section)}
      <footer>
        <h2>How an exercise is marked</h2>
        <ol>
          ${GRADING_POLICY.map((line) => html`<li>${line}</li>`)}
        </ol>
        <p>${version}</p>
      </footer>`,
  );
}

function section(reviewed: Reviewed): Html {
  const { exercise, grade, code } = reviewed;
  const files = (code === undefined ? [] : splitFiles(code, exercise.file)).map((file) => {
    const lines = file.code.trimEnd().split('\n');
    return renderFold(
      `Your ${file.name}`,
      listing(lines.map((text, i) => ({ number: i + 1, text }))),
    );
  });
  return html`<section id="${exercise.id}">
    <h2>${headingOf(exercise)} <span>${markText(grade)}</span></h2>
    <p>
      ${[...(grade.why ?? []), ...aboutPrivate(grade), ...aboutFile(grade), ...explainQuiz(grade), ...explainPenalty(grade)].join(' ')}
    </p>
    ${grade.comment ? html`<p class="comment"><b>Your instructor:</b> ${grade.comment}</p>` : ''}
    ${grade.quiz?.comment ? html`<p class="comment"><b>About your ${nameOfScore(grade.quiz)}:</b> ${grade.quiz.comment}</p>` : ''}
    ${unwritten(reviewed)} ${suspect(reviewed)} ${failure(reviewed)} ${scorecard(reviewed)}
    ${isThere(grade) ? guarantees(reviewed) : ''} ${files}
  </section>`;
}

function aboutPrivate({ guarantees }: ExerciseReport): readonly string[] {
  const { points, of } = sumOf(guarantees.filter(({ isPrivate }) => isPrivate));
  return of > 0
    ? [
        `Your instructor's private guarantees, which npm test doesn't have, gave ${points} of ${of} points.`,
      ]
    : [];
}

/** The step to look at first. It shows only the student's lines, because the page must not give the solution away. */
function suspect({ exercise, step, code = '' }: Reviewed): Html | string {
  if (step === undefined) return '';
  const names = exercise.steps[step.number - 1]?.join(', ');
  const lines = step.rows
    .flatMap(({ theirs }) => theirs ?? [])
    .toSorted((a, b) => a.number - b.number)
    .map(({ number, text, imported }) => ({
      name: imported?.name ?? exercise.file,
      number: imported?.line ?? number,
      text,
    }));
  const listings =
    splitFiles(code, exercise.file).length === 1
      ? listing(lines)
      : [...Map.groupBy(lines, ({ name }) => name)].map(
          ([name, own]) =>
            html`<p>In <code>${name}</code>:</p>
              ${listing(own)}`,
        );
  return html`<h3>
      Look here first: ${names ? `step ${step.number}, ${names}` : 'outside the steps'}
    </h3>
    ${listings}`;
}

function scorecard({ achieved }: Reviewed): Html | string {
  if (achieved?.scorecard === undefined) return '';
  return html`<p>${achieved.sentence}</p>
    ${new Html(scorecardHtml(achieved.scorecard))}`;
}

/** A folded table of the guarantees, with their points, and all counterexamples as text. */
function guarantees({ exercise, grade }: Reviewed): Html {
  const promises = new Map(guaranteeTable(exercise).map(({ id, promise }) => [id, promise]));
  const rows = grade.guarantees.map(
    ({ id, kind, verdict, points, of, story, isPrivate }) =>
      html`<tr>
        <td class="${verdict}">${MARKS[verdict]}</td>
        <td><code>${id}</code></td>
        <td>
          ${kind === 'safety' || kind === 'exhaustive' ? html`<b>Safety:</b>` : ''}
          ${isPrivate ? 'A private guarantee of your instructor.' : (promises.get(id) ?? '')}
          ${story === '' || passes({ verdict, points, of }) ? '' : renderFold('Why not', storyOf(story))}
        </td>
        <td class="number ${verdict}">
          ${verdict === 'to do' && passes({ verdict, points, of }) ? 'holds, with unwritten steps left empty' : verdict}
        </td>
        <td class="number">${points}/${of}</td>
      </tr>`,
  );
  const holding = grade.guarantees.filter(passes);
  return renderFold(`${holding.length} of ${rows.length} guarantees hold`, renderTable(rows));
}

/** Which steps are missing, and what that means for the guarantees. */
function unwritten({ exercise, grade, code }: Reviewed): Html | string {
  if (!grade.guarantees.some(({ verdict }) => verdict === 'to do')) return '';
  const written =
    code !== undefined && hasSteps(code, exercise.steps) ? writtenSteps(code, exercise.steps) : [];
  const missing = written.flatMap((isWritten, i) =>
    isWritten
      ? []
      : [html`<li>Step ${i + 1}: <code>${exercise.steps[i]?.join(', ') ?? ''}</code></li>`],
  );
  return html`<h3>
      ${missing.length > 0 ? "Steps that aren't written" : 'Parts that still call todo()'}
    </h3>
    <ul>
      ${missing}
    </ul>
    <p>
      A guarantee that is <i>to do</i> can't be shown without them: its runs fail, or never get far
      enough to test it. One that holds with those parts left empty has its points. To see where it
      stops, run this in your kata:
      <code>npm test ${numberOf(exercise)}</code>
    </p>`;
}

/** The first counterexample, as its turns or as a picture, if it has those. */
function failure({ exercise, grade, trace, recording }: Reviewed): Html | string {
  const first = grade.guarantees.find(({ id }) => id === grade.focus);
  if (first === undefined || first.verdict === 'to do') return '';
  const drawn = trace?.turns
    ? turnsHtml(exercise.id, trace.turns, recording)
    : trace && drawViolation(trace);
  const ran = layOutCalls(recording?.suspects ?? [], { rows: 60, columns: 100 }).join('\n');
  // Code that doesn't load fails every guarantee alike, so the first one's name would mislead.
  const title = grade.guarantees.every(({ verdict }) => verdict === 'error')
    ? html`Why your code couldn't run`
    : html`${first.verdict === 'violated' ? 'A counterexample for' : 'An error in the test of'}
        <code>${first.id}</code>`;
  return html`<h3>${title}</h3>
    ${
      drawn
        ? html`<p><i>${failureFactsOf(first).promise}</i></p>
            <p>${failureFactsOf(first).sentence}</p>
            ${drawn}`
        : storyOf(first.story)
    }
    ${
      ran &&
      html`<h3>Your code, as it ran</h3>
        <pre tabindex="0">${ran}</pre>`
    }
    <p>
      To see it again, run this in your kata:
      <code
        >npm test ${numberOf(exercise)}
        ${first.id}${grade.seed === undefined ? '' : ` -- --seed ${grade.seed}`}</code
      >
    </p>
    ${
      grade.hasSecretSeed
        ? html`<p>
            Your instructor has used other random runs. If that command passes, try more of them
            with
            <code>npm run soak ${numberOf(exercise)}</code>.
          </p>`
        : ''
    }`;
}

/**
 * A counterexample as text. Folders are removed from stack lines, because they're paths on the instructor's machine.
 */
function storyOf(story: string): Html {
  return html`<pre tabindex="0">${story.replaceAll(/(?<=^ +at ).*[\\/]/gm, '')}</pre>`;
}

function listing(lines: readonly { readonly number: number; readonly text: string }[]): Html {
  const numbered = lines.map(({ number, text }) => `${String(number).padStart(4)}  ${text}`);
  return html`<pre class="code">${numbered.join('\n')}</pre>`;
}
