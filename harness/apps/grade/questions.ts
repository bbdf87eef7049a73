// Which questions are still open after grading. A student with an open question gets no row in the upload.

import { plural } from '../../engine/text/plural.ts';
import { exercises as allExercises, numberOf } from '../../workspace/exercises/catalog.ts';
import { paragraph } from '../../workspace/terminal/paragraph.ts';
import { visible } from '../../workspace/terminal/visible.ts';
import { NOT_HANDED_IN } from './checkouts.ts';
import { couldNotRun, type Graded, hasMark } from './grade-checkout.ts';
import type { Question } from './left-out.ts';
import { groupedBy } from './work.ts';

/** The questions whose answers could change somebody's marks. The instructor's own mark settles its exercise. */
export function openQuestions({ exercises, trouble, questions = [] }: Graded): readonly Question[] {
  const unsettled = exercises.filter(({ changed }) => changed?.how !== 'corrected');
  const open = questions.filter(({ exercise }) =>
    unsettled.some(({ id }) => id === (exercise ?? id)),
  );
  if (open.length > 0 || unsettled.length === 0 || trouble === undefined) return open;
  if (trouble !== NOT_HANDED_IN) {
    const { file = 'lamport-clock.ts' } =
      allExercises().find(({ id }) => id === unsettled[0]?.id) ?? {};
    return [
      {
        text: `${trouble} Put their work in its place, as one file for each exercise, such as ${file}.`,
      },
    ];
  }
  const missing = unsettled.filter(({ weight }) => weight !== 0).map(numberOf);
  if (!exercises.some(hasMark) || missing.length === 0) return [];
  const text = `There's a correction, but no hand-in. Correct ${missing.join(', ')} too, or remove the correction.`;
  return [{ text }];
}

/** The further questions of an upload. The 0 of an attempt that never ran says nothing about the work in it. */
export function uploadQuestions({ checkout, exercises }: Graded): readonly Question[] {
  return exercises
    .filter((grade) => couldNotRun(grade) && grade.weight !== 0)
    .map(({ id }) => ({
      text: `${id} couldn't run, in the hand-in with ${checkout}. Mend its file, or give a correction (0 to confirm). Their page from --feedback shows the error.`,
      exercise: id,
      isPrecaution: true,
    }));
}

/** The end of the output: each question once, below the people that it's about. No path is wrapped, so that it can be copied. */
export function questionList(people: readonly Graded[], unowned: readonly Question[]): string {
  const asked = [...people, { name: 'Owner unknown', questions: unowned }].flatMap(
    ({ name, questions = [] }) => questions.map(({ text }) => ({ name, text })),
  );
  const items = [...groupedBy(asked, ({ text }) => text)].map(([text, owners]) => {
    const names = [...new Set(owners.map(({ name }) => name))].join('; ');
    return ` ${visible(names)}\n   ${visible(text)}\n`;
  });
  if (items.length === 0) return '';
  const hasGroup = people.some(({ group, questions }) => group && questions?.length);
  const advice = hasGroup ? `${HOW_TO_SETTLE} ${FOR_GROUPS}` : HOW_TO_SETTLE;
  return `\n${paragraph(`${plural(items.length, 'open question')}. ${advice}`)}\n\n${items.join('')}`;
}

const FOR_GROUPS =
  "Settle a group's question for each member: a correction is for one person, and Moodle may give each their own copy of the files.";
const HOW_TO_SETTLE =
  "A student with one gets no row in an upload, and no total in --csv. Do what it says, or give your own marks with --corrections, and grade again. To change a file in an archive, replace the archive with a folder of its contents. Keep the platform's part of each name, such as leeada_101_9001_.";
