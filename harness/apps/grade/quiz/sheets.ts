// The students' sheets of a quiz, all in one file. Each has the questions with room for the answers, and then the code.
import type { Quiz, QuizQuestion } from '../../../teaching/quiz/quiz.ts';
import { type Html, html } from '../../../web/html.ts';
import { type Exercise, headingOf } from '../../../workspace/exercises/catalog.ts';
import type { ExerciseGrade } from '../judging/grade-checkout.ts';
import { PART_POINTS, QUESTION_POINTS, QUIZ_POINTS } from './points.ts';
import { printPage } from './print-page.ts';

/** One student's quiz. */
export interface Paper {
  readonly name: string;
  readonly grade: ExerciseGrade;
  readonly quiz: Quiz;
  /** If the questions are about our solution: why the student's code gave none. */
  readonly whyOurs?: string | undefined;
}

export function sheetsPage(exercise: Exercise, sheets: readonly Html[]): string {
  return printPage(`Quiz: ${headingOf(exercise)}`, sheets);
}

/** One student's part of the page, which printed.ts has to find again. */
export function renderQuizSheet(exercise: Exercise, { name, quiz, whyOurs }: Paper): Html {
  const code = whyOurs ? "the course's solution" : 'your original code';
  const hasFiles = quiz.listing.some(({ file }) => file !== undefined);
  const listing = quiz.listing.flatMap(({ line, file, text }, nth) => {
    const row = html`<tr>
      <td><i>${line}</i>${text}</td>
    </tr>`;
    if (file === undefined || file === quiz.listing[nth - 1]?.file) return [row];
    return [
      html`<tr>
        <td><b>${file}</b></td>
      </tr>`,
      row,
    ];
  });
  return html`<section class="front">
      <h1>${name} <span>${headingOf(exercise)}: ______ of ${QUIZ_POINTS} points</span></h1>
      <p>
        After the questions comes ${code}, without the given functions. For each question, we left
        out one of its statements, or changed one comparison or condition. A table lists everything
        that reaches one process, in order, and what the changed code then sends and notes. The
        original would do the same, except in the last row. Writing to the disk and setting timers
        happen, but aren't shown, and a crash loses whatever wasn't flushed. Messages read as in the
        lesson's diagrams, and if those leave out a type or a field, it follows in parentheses.
      </p>
      ${quiz.questions.map((each, nth) => question(each, nth, name, hasFiles))}
    </section>
    <table class="code">
      <thead>
        <tr>
          <th>${name}: ${code}</th>
        </tr>
      </thead>
      ${listing}
    </table>`;
}

/**
 * A question as the student sees it. It takes only the fields that give nothing away. It repeats the student's name,
 * because the questions take more than one page.
 */
function question(
  { process, cluster, rows }: Pick<QuizQuestion, 'process' | 'cluster' | 'rows'>,
  nth: number,
  name: string,
  hasFiles: boolean,
): Html {
  return html`<article>
    <h2>
      ${nth + 1}. The process
      ${process}${cluster.length > 0 ? `, in the cluster [${cluster.join(', ')}]` : ''}
      <span>${name}: ____ of ${QUESTION_POINTS} points</span>
    </h2>
    <table>
      <tr>
        <th>what happens</th>
        <th>what ${process} then does</th>
      </tr>
      ${rows.map(
        ({ gets, does }) =>
          html`<tr>
            <td>${gets}</td>
            <td>${does}</td>
          </tr>`,
      )}
    </table>
    ${blank('original', 'What does the original code do in the last row?')}
    ${blank('line', `Which line${hasFiles ? ' of which file' : ''} was changed, and how? If several fit, name one.`)}
    ${blank('harm', 'What can go wrong in the end, for a client or another server, and how does the change lead to it?')}
  </article>`;
}

function blank(part: keyof typeof PART_POINTS, prompt: string): Html {
  const lines = Array.from({ length: ANSWER_LINES[part] }, () => html`<p class="blank"></p>`);
  return html`<div class="part">
    <p>${prompt} (${PART_POINTS[part]} points)</p>
    ${lines}
  </div>`;
}

/** Room for a message with its fields, for a line's number and its change, and for three handwritten sentences. */
const ANSWER_LINES = { original: 2, line: 1, harm: 4 };
