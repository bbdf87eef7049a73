// Grading raises questions for the instructor, such as which of two files counts. This file decides which are still
// open after corrections and answers, and lists them. A student with an open question gets no row in the "upload",
// which is the file of marks for a course platform.

import { plural } from '../../../engine/text/plural.ts';
import { isOwnName } from '../../../teaching/attempt/own-files.ts';
import { fileNameOf } from '../../../teaching/attempt/syntax.ts';
import { findExercise, numberOf } from '../../../workspace/exercises/catalog.ts';
import { paragraph } from '../../../workspace/terminal/paragraph.ts';
import { visible } from '../../../workspace/terminal/visible.ts';
import { NOT_HANDED_IN } from '../roster/match-roster.ts';
import {
  couldNotRun,
  type ExerciseGrade,
  type Graded,
  hasMark,
} from '../judging/grade-checkout.ts';
import type { GradingQuestion } from '../hand-ins/left-out.ts';
import { failureFactsOf } from '../../../engine/counterexample/failure-facts.ts';

/** The questions whose answers could change somebody's marks. */
export function openQuestions(person: Graded): readonly GradingQuestion[] {
  const { exercises, trouble, questions = [] } = person;
  const unsettled = exercises.filter((grade) => !isSettled(person, grade));
  const open = questions.filter(
    ({ exercise, isAboutQuiz, isAboutDecisions }) =>
      isAboutQuiz || isAboutDecisions || unsettled.some(({ id }) => id === (exercise ?? id)),
  );
  if (open.length > 0 || unsettled.length === 0 || trouble === undefined) return open;
  if (trouble !== NOT_HANDED_IN) return [{ text: trouble, isAboutFiles: true }];
  const missing = unsettled.filter(({ weight }) => weight !== 0).map(numberOf);
  if (!exercises.some(hasMark) || missing.length === 0) return [];
  const text = `There's a correction, but no hand-in. Correct ${missing.join(', ')} too, or remove the correction.`;
  return [{ text }];
}

/** The instructor's own mark settles its exercise, and so does the choice of a candidate. */
export function isSettled({ settled = [] }: Graded, { id, changed }: ExerciseGrade): boolean {
  return changed?.how === 'corrected' || settled.includes(id);
}

/**
 * A question for each attempt that couldn't run, asked before marks are uploaded, because its 0 says nothing about the
 * work in it. One that lacks a file has its question already.
 */
export function uploadQuestions({
  checkout,
  exercises,
  questions = [],
}: Graded): readonly GradingQuestion[] {
  return exercises
    .filter(
      ({ id }) => !questions.some(({ text }) => text.startsWith(`${id} couldn't run, because`)),
    )
    .filter((grade) => couldNotRun(grade) && grade.weight !== 0)
    .map(({ id, file, guarantees: [first = { story: '' }] }) => {
      const { sentence, location } = failureFactsOf(first);
      const name = fileNameOf(location?.file ?? '');
      const mains = [findExercise(id).file, fileNameOf(file?.name ?? checkout)];
      const inFile = isOwnName(name) && !mains.includes(name) ? ` of ${name}` : '';
      const place = `${file?.path ?? checkout}${location ? `, line ${location.line}${inFile}` : ''}`;
      const text = `${id} couldn't run, in ${place}: ${sentence || first.story}`;
      return { text, exercise: id, isPrecaution: true, isAboutFiles: true };
    });
}

/**
 * The end of the output: each question once, below the people that it's about. No path is wrapped, so that it can be copied.
 *
 * @param rows where the answers go, such as `line 5 of marks.csv`
 */
export function questionList(
  people: readonly Graded[],
  unowned: readonly GradingQuestion[],
  rows?: string,
): string {
  const asked = [...people, { name: 'Owner unknown', questions: unowned }].flatMap(
    ({ name, questions = [] }) =>
      questions.map((question) => ({ name: question.heading ?? name, ...question })),
  );
  const items = [...Map.groupBy(asked, ({ text }) => text)].map(([text, owners]) => {
    const names = [...new Set(owners.map(({ name }) => name))].join('; ');
    const lines = owners[0]?.heading ? paragraph(visible(text), 76, '   ') : `   ${visible(text)}`;
    return ` ${visible(names)}\n${lines}\n`;
  });
  if (items.length === 0) return '';
  const aboutOthers =
    rows === undefined
      ? WITHOUT_FILE
      : `Fill in the column 'mark' for ${rows}, with a candidate's letter or your own mark, and run this again.`;
  const advice = [
    ...new Set(
      asked
        .filter((it) => !it.isAboutDecisions || it.heading)
        .map(({ isAboutQuiz }) => (isAboutQuiz ? ABOUT_QUIZ : aboutOthers)),
    ),
  ].join(' ');
  return `\n${paragraph(`${plural(items.length, 'open question')}. ${WITHHELD} ${advice}`)}\n\n${items.join('')}`;
}

const WITHHELD = 'A student with one gets no total, and no row in an upload.';
const ABOUT_QUIZ =
  "Enter each missing score in the table that's named below, and run this again: 0 for somebody who stayed away, or 'excused' to count their code alone.";
const WITHOUT_FILE =
  'To answer them in a spreadsheet, give the assignment a folder, as docs/teaching/grading.md shows.';
