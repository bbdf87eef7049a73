// Finds the agenda that `npm run room -- --agenda <name>` asks for.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { savedText } from '../../../teaching/attempt/saved-text.ts';
import { COPIES, copyNumbers } from '../../../base/copies.js';
import { UserError } from '../../../base/user-error.js';
import { digitsOf } from '../../../workspace/exercises/catalog.ts';
import { course } from '../../../workspace/exercises/course.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import {
  addedUp,
  type Agenda,
  type AgendaRow,
  agendasIn,
  findAgendaHeading,
  lessonLink,
  FOUR_DAYS_PAGE,
  nameAgenda,
  WORKSHOP_PAGE,
} from './agenda.ts';
import { draftTopic } from './deck-stops.ts';
import { countNeededMinutes } from './draft.ts';
import { BETWEEN_DECK, readMaterial, type TeachingMaterial } from './material.ts';
import { exactText } from '../../../workspace/system/exact-text.ts';
import { visible } from '../../../workspace/terminal/visible.ts';

export class UnknownAgendaError extends UserError {}

/**
 * The days that `--agenda` names, and the Markdown page that they're in. `course` stands for all days of that agenda,
 * and `course-day-2` for one. Without a name, the agenda is made from the exercises in the instructor's course file, or
 * else it's `one-day`.
 *
 * @throws UnknownAgendaError if there's no such agenda. It suggests `command` with one that exists.
 */
export function chosenAgenda(
  typed: string | undefined,
  command = 'npm run room -- --prepare',
): {
  readonly days: readonly Agenda[];
  readonly workshop: string;
} {
  const now = exactText(bytesOf(WORKSHOP_PAGE), WORKSHOP_PAGE);
  // The four days link to sections of WORKSHOP.md, which are printed with them.
  const withFourDays = `${now}\n${exactText(bytesOf(FOUR_DAYS_PAGE), FOUR_DAYS_PAGE)}`;
  // An update that brings a new WORKSHOP.md sets an edited one aside, so the instructor's agenda may be in a copy.
  const earlier = copyNumbers(ROOT)
    .toReversed()
    .map((number) => savedText(bytesOf(COPIES, number, WORKSHOP_PAGE)));
  if (typed === undefined && course().isCustom)
    return { days: [makeCourseAgenda(readMaterial())], workshop: now };
  const name = nameAgenda(typed ?? ONE_DAY);
  for (const workshop of [now, withFourDays, ...earlier]) {
    const days = agendasIn(workshop).filter((each) => namesOf(each).includes(name));
    const odd = days.find(({ fault }) => fault);
    if (odd?.fault)
      throw new UserError(
        visible(`In the agenda '${odd.title}', ${odd.fault.problem}.`),
        `${odd.fault.remedy}, then ${command} --agenda ${name}`,
      );
    if (days.length > 0) return { days, workshop };
  }
  const heading = findAgendaHeading(now, name);
  if (heading !== undefined)
    throw new UnknownAgendaError(
      visible(
        `In ${WORKSHOP_PAGE}, the heading '${heading}' has no table with times or minutes below it.`,
      ),
      `begin one with the lines '| from | minutes | what |' and '|-|-|-|', then ${command} --agenda ${name}`,
    );
  const names = [...new Set(agendasIn(withFourDays).map((each) => namesOf(each)[0]))];
  throw new UnknownAgendaError(
    `There's no agenda '${typed ?? ONE_DAY}'. There are ${names.join(', ') || 'none'}.`,
    `${command} --agenda ${names[0] ?? ONE_DAY}`,
  );
}

function bytesOf(...path: readonly string[]): Uint8Array {
  const file = join(ROOT, ...path);
  return existsSync(file) ? readFileSync(file) : new Uint8Array();
}

/**
 * Makes an agenda for a course that has none: each exercise with the whole of its deck. The closing looks back on our
 * exercises, so a custom course goes without it.
 */
export function makeCourseAgenda({ topics, isCustom }: TeachingMaterial): Agenda {
  const rows = topics.flatMap((topic) => {
    const { exercise, name, parts, isInCourse } = topic;
    if (name === BETWEEN_DECK && !isCustom) return [makeRow('Closing', CLOSING_MINUTES)];
    if (!exercise || !isInCourse) return [];
    const stops = draftTopic(topic);
    const countMinutes = (start: number, end: number) =>
      countNeededMinutes(stops.filter(({ slide }) => slide >= start && slide < end));
    return [
      makeRow('Welcome', countMinutes(0, parts.title)),
      makeRow(lessonLink(exercise, WORKSHOP_PAGE), exercise.minutes, exercise.id),
      makeRow(`Discuss ${digitsOf(exercise)}`, countMinutes(parts.questions, Infinity)),
    ].filter((row) => row.minutes > 0 || row.exercise);
  });
  return { title: 'Your course', name: 'your-course', rows: addedUp(rows) };
}

function makeRow(what: string, minutes: number, exercise?: string): AgendaRow {
  return { from: '', minutes, what, exercise };
}

/**
 * The names that select an agenda: the one shared by all days of its course, its own, and its own as older releases
 * spell it, with a dash for each letter outside ASCII.
 */
function namesOf({ name }: Agenda): readonly string[] {
  return [name.replace(/-day-\d+$/, ''), name, nameAgenda(name.replaceAll(/\W/g, '-'))];
}

const CLOSING_MINUTES = 10;
const ONE_DAY = 'one-day';
