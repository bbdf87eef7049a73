// Finds the rows of an agenda that won't show what they seem to ask for, so that the instructor knows before the class.
import { digitsOf } from '../../../workspace/exercises/catalog.ts';
import { NAMED_GAME, readNamedQuestions } from './deck-rows.ts';
import { GAME_LINE } from './deck-stops.ts';
import { isWriting, type TimetableRow } from './draft.ts';
import type { TeachingMaterial } from './material.ts';
import { CONTEST_ROW, HEADING_PREFIX } from './other-stops.ts';
import { plainWordsOf } from './row-words.ts';
import { stripMarkdown } from './sections.ts';

/** A link to something other than an exercise or a deck. Such a row is meant to be a heading. */
const GUIDE_LINK = /\]\((?![./]*(?:exercises|slides)[\\/](?!README))/;

/** One line for each kind of fault that the rows have. */
export function listAgendaFaults(
  rows: readonly TimetableRow[],
  { topics }: TeachingMaterial,
): readonly string[] {
  const planned = new Set(rows.flatMap(({ stops }) => stops.map(({ exercise }) => exercise)));
  const lacking = topics.flatMap(({ exercise, isInCourse }) =>
    exercise && !isInCourse && planned.has(exercise.id) ? [digitsOf(exercise)] : [],
  );
  const headings = rows.filter(isOnlyHeading);
  const contests = headings.filter(({ what }) => CONTEST_ROW.test(plainWordsOf(what)));
  const unknown = headings.filter((row) => !contests.includes(row) && !GUIDE_LINK.test(row.what));
  const hasHandOut = topics.some(({ isHandedOut }) => isHandedOut);
  const faults = [
    ['Only a heading, so check the words and links', unknown.map(quoteRow)],
    [`Not in ${hasHandOut ? "the hand-out's " : ''}exercises/course.txt`, lacking],
    ['Not on the slide "Questions"', rows.flatMap(listMissingQuestions)],
    [`No such game in ${hasHandOut ? 'a hand-out' : 'your course'}`, contests.map(quoteRow)],
    ['With a hand-out, people can only watch Break it', hasHandOut ? rows.flatMap(listGames) : []],
  ] as const;
  return faults
    .filter(([, names]) => names.length > 0)
    .map(([fault, names]) => `${fault}: ${[...new Set(names)].join(', ')}.`);
}

function isOnlyHeading({ stops }: TimetableRow): boolean {
  return stops.some(({ id, clock }) => id.startsWith(HEADING_PREFIX) && clock === undefined);
}

function listMissingQuestions({ what, stops }: TimetableRow): readonly string[] {
  const id = stops[0]?.exercise;
  if (id === undefined || stops.some(isWriting)) return [];
  return (readNamedQuestions(stripMarkdown(what)) ?? [])
    .filter((number) => !stops.some(({ line }) => line === `Question ${number}`))
    .map((number) => `question ${number} of ${digitsOf({ id })}`);
}

/** The number of the exercise whose "Break it" a row asks for by name. */
function listGames({ what, stops }: TimetableRow): readonly string[] {
  const id = stops.find(({ line }) => line === GAME_LINE)?.exercise;
  return id !== undefined && NAMED_GAME.test(what) ? [digitsOf({ id })] : [];
}

function quoteRow({ what }: TimetableRow): string {
  return `"${stripMarkdown(what)}"`;
}
