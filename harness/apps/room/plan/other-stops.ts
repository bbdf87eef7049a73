// The stops that no row takes from a deck: the arrival, the farewell, breaks, outages, labs, "Catch the bugs", and rows
// that are only a heading.
import { type Exercise, numberOf } from '../../../workspace/exercises/catalog.ts';
import { hasGame } from '../../../workspace/exercises/game.ts';
import { hasLab } from '../../../workspace/exercises/lab-file.ts';
import { outageIn } from '../../../workspace/exercises/outage.ts';
import { formatAddress } from '../../playground/address.ts';
import { type AgendaRow, formatTime, nameAgenda } from './agenda.ts';
import { findTopic } from './deck-rows.ts';
import { draftTopic, projectStage } from './deck-stops.ts';
import type { DraftStop } from './draft.ts';
import { BETWEEN_DECK, type TeachingMaterial, type TeachingTopic } from './material.ts';
import { isBreak, plainWordsOf } from './row-words.ts';
import {
  joinParagraphs,
  pickLinkedSections,
  readProjectedCommand,
  readScript,
  stripMarkdown,
} from './sections.ts';
import type { DayStop } from './stop.ts';

export const CONTEST_ROW = /^Catch the bugs\b/i;
/** How the id begins of a stop that only shows its row's words. */
export const HEADING_PREFIX = 'row/';

/** What an outage or a lab takes if no row of the agenda says so. */
const PAGE_MINUTES = 10;
const NO_CONTEST =
  "The room can't play this game here. It needs an exercise of your course that has the game, and attendees who have the solutions.";

/** The two slides that ask people to download their code. */
const FAREWELL_ID = `${BETWEEN_DECK}#download-your-code`;
const THANKS_ID = `${BETWEEN_DECK}#thank-you`;
/** An instructor may have changed or removed that deck. */
const FAREWELL_WITHOUT_SLIDE = {
  shown: { kind: 'heading', text: 'In a browser, keep your code: Build → More → Download all' },
  notes: 'Press **Collect** before people leave.',
} as const;

/** `origin` is the time of the table's first row, in minutes. */
export function draftArrival(chapter: string, origin: number): DayStop {
  const start =
    origin > 0
      ? `${formatTime(origin)}, if you go on within an hour of that`
      : 'the moment when you go on';
  return {
    id: 'arrival',
    chapter,
    line: 'People arrive',
    action: "Show the room's address",
    shown: { kind: 'arrival' },
    from: 0,
    minutes: 0,
    timeOfDay: origin || undefined,
    notes: joinParagraphs(
      "People join at the address on the projector. Give a partner to anybody who can't connect. If somebody's code from last time is missing, they choose _More_ and _Open_ in Build, and pick the file that they downloaded.",
      `The day's times count from ${start}, and you can correct the start time on this page.`,
      'You can come back here to show a latecomer the address. The clock goes on meanwhile, and Next returns to where you were.',
    ),
  };
}

/**
 * The stop that ends a day by asking people to download their code, unless its `last` stop does that already. It takes
 * no minutes, so that the agenda's times hold. `end` is in minutes since the beginning of the day.
 */
export function draftFarewell(
  last: DayStop | undefined,
  end: number,
  { topics }: TeachingMaterial,
): DayStop | undefined {
  if (last?.id === FAREWELL_ID || last?.id === THANKS_ID) return undefined;
  const between = topics.find(({ name }) => name === BETWEEN_DECK);
  const slide = between && draftTopic(between).find(({ id }) => id === FAREWELL_ID);
  const { shown, notes } = slide ?? FAREWELL_WITHOUT_SLIDE;
  const line = 'Download and collect';
  const action = 'Ask people to download their code';
  return { id: FAREWELL_ID, chapter: line, line, action, shown, from: end, minutes: 0, notes };
}

/** The stops of a row without slides. `workshop` is the page with the sections that the row may link to. */
export function draftOtherRow(
  { what }: AgendaRow,
  { topics, outages }: TeachingMaterial,
  workshop: string,
): readonly DraftStop[] {
  const words = stripMarkdown(what) || 'Unnamed item';
  const guide = pickLinkedSections(what, workshop).replaceAll(/^## /gm, '### ');
  const heading: DraftStop = {
    id: HEADING_PREFIX + nameAgenda(words),
    chapter: words,
    line: words,
    action: words,
    shown: { kind: 'heading', text: words, command: readProjectedCommand(guide) },
    minutes: undefined,
    notes: guide || listLinks(what),
  };
  const linked = what.match(/(?<=exercises\/(?:outages\/)?)[\w-]+/g) ?? [];
  const played = linked.flatMap((name) => outages.filter(({ id }) => id === name));
  if (played.length > 0) return played.map((outage) => draftOutage(outage, words, guide));
  if (CONTEST_ROW.test(plainWordsOf(what))) {
    const topic = findTopic(/\d+/.exec(plainWordsOf(what))?.[0], topics);
    const stops = topic ? draftContest({ ...topic, title: words }) : [];
    return stops.length > 0 ? addScript(stops, guide) : [{ ...heading, notes: NO_CONTEST }];
  }
  if (!isBreak(what)) return [heading];
  const action = /\blunch/i.test(words) ? 'Start lunch' : 'Start the break';
  return [{ ...heading, action, clock: 'break' }];
}

/** An outage is one stop, because its page carries the run from "Break it" over to the editor. */
export function draftOutage(outage: Exercise, chapter: string, guide = ''): DraftStop {
  const { where, lesson, right, wrong } = outageIn(outage);
  const script = readScript(guide).map(({ minutes, text }) => `**${minutes} min:** ${text}`);
  return {
    id: `outage/${outage.id}`,
    chapter,
    line: where || outage.title,
    action: 'Show the outage',
    shown: { kind: 'page', path: `/outages.html${formatAddress(outage.id, 'break')}` },
    minutes: PAGE_MINUTES,
    notes: joinParagraphs(
      joinParagraphs(...script) || guide,
      lesson && `### What prevents it\n${lesson}`,
      right && `### Right\n${right}`,
      wrong && `### Tempting, but wrong\n${wrong}`,
    ),
  };
}

/** An exercise's lab, if it has one for the browser. */
export function draftLab({ exercise, title, isInCourse }: TeachingTopic): readonly DraftStop[] {
  if (!exercise || !isInCourse || !hasLab(exercise)) return [];
  return [
    {
      id: `${exercise.id}/lab`,
      chapter: title,
      line: 'The lab',
      action: 'Show the lab',
      shown: projectStage(exercise, 'lab'),
      exercise: exercise.id,
      minutes: PAGE_MINUTES,
      notes: 'Let people predict what a setting does before you change it on the projector.',
    },
  ];
}

/** "Catch the bugs", if people can play it: the instructor shows how, pairs compete, and the best run wins. */
export function draftContest(topic: TeachingTopic): readonly DraftStop[] {
  const { exercise, title, isInCourse, isHandedOut } = topic;
  if (!exercise || !isInCourse || isHandedOut || !hasGame(exercise)) return [];
  const shared = { chapter: title, line: 'Catch the bugs', exercise: exercise.id };
  return [
    {
      ...shared,
      id: `${exercise.id}/catch`,
      action: 'Show Catch the bugs',
      shown: { kind: 'page', path: `/catch.html?${numberOf(exercise)}` },
      minutes: 1,
      notes: 'Build a short run on the projector.',
    },
    {
      ...shared,
      id: `${exercise.id}/contest`,
      action: 'Start the game',
      shown: { kind: 'contest' },
      clock: 'game',
      minutes: 7,
      notes: 'Pairs try to catch the most bugs with one run.',
    },
    {
      ...shared,
      id: `${exercise.id}/winner`,
      action: 'Show the winning run',
      shown: { kind: 'contest' },
      minutes: 2,
      notes: 'Ask: who caught a bug that this run misses?',
    },
  ];
}

/** Gives each stop its step of the guide's script. If they don't match, the first stop gets the whole guide. */
function addScript(stops: readonly DraftStop[], guide: string): readonly DraftStop[] {
  const script = readScript(guide);
  const texts = script.length === stops.length ? script.map(({ text }) => text) : [guide];
  return stops.map((stop, i) => ({ ...stop, notes: texts[i] || stop.notes }));
}

/** Names the pages that a row links to, because neither paper nor the room can open them. */
function listLinks(what: string): string {
  const targets = [...what.matchAll(/\]\([./]*([^)]+)\)/g)];
  return targets.map(([, target]) => `See \`${target}\`.`).join(' ');
}
