// Makes the plan of a day from an agenda and the decks. The agenda's table decides the times: each row's first stop
// begins when the row does, and the row's stops share its minutes.
import { plural } from '../../../engine/text/plural.ts';
import { deckNames } from '../../slides/deck-files.ts';
import { type Agenda, type AgendaRow, nameAgenda } from './agenda.ts';
import { chosenAgenda, makeCourseAgenda } from './chosen-agenda.ts';
import { draftDeckRows } from './deck-rows.ts';
import { draftTopic, SLIDES_LINE } from './deck-stops.ts';
import {
  countNeededMinutes,
  type DraftStop,
  fitMinutes,
  isWriting,
  makeIdCounter,
  type TimetableRow,
} from './draft.ts';
import { listAgendaFaults } from './faults.ts';
import { readMaterial, type TeachingMaterial, type TeachingTopic } from './material.ts';
import {
  draftArrival,
  draftContest,
  draftFarewell,
  draftLab,
  draftOtherRow,
  draftOutage,
} from './other-stops.ts';
import { plainWordsOf } from './row-words.ts';
import type { DayPlan, DayStop } from './stop.ts';
import { parseTime } from './typed-time.ts';

/** One day of an agenda, with the stops of each row. */
export interface Timetable {
  readonly title: string;
  /** The time of the table's first row in minutes. It's 0 unless the table has times of day. */
  readonly origin: number;
  readonly rows: readonly TimetableRow[];
  /** The stop after the last row, which asks people to download their code. A day that ends with our closing has none. */
  readonly farewell: DayStop | undefined;
}

const RESERVE = /^(Reserve|Buffer)\b/i;

/**
 * Everything that the instructor can go to. Without an agenda, the stops are those of the course's decks.
 *
 * @throws UserError if there's no such agenda
 */
export function planDay(options: {
  readonly agenda?: string | undefined;
  readonly handOut?: string | undefined;
}): DayPlan & { readonly faults: readonly string[] } {
  const { agenda, handOut } = options;
  const material = readMaterial(handOut);
  const chosen =
    agenda === undefined
      ? { days: [makeCourseAgenda(material)], workshop: '' }
      : chosenAgenda(agenda, 'npm run room --');
  const days = makeTimetables(chosen, material);
  const stops = listStops(days);
  const built = deckNames();
  return {
    agenda: agenda === undefined ? undefined : nameAgenda(agenda),
    stops: stops.map((stop) => replaceMissingSlide(stop, built)),
    others: listOthers(stops, material),
    faults: listAgendaFaults(
      days.flatMap(({ rows }) => rows),
      material,
    ),
  };
}

/** The timetable of each day. `workshop` is the Markdown page with the sections that their rows link to. */
export function makeTimetables(
  { days, workshop }: { readonly days: readonly Agenda[]; readonly workshop: string },
  material: TeachingMaterial,
): readonly Timetable[] {
  const allRows = days.flatMap(({ rows }) => rows);
  const deckRows = draftDeckRows(allRows, material.topics);
  const draftRow = (row: AgendaRow) => {
    if (RESERVE.test(plainWordsOf(row.what))) return [];
    const drafts = deckRows.get(row) ?? [];
    if (drafts.length === 0) return draftOtherRow(row, material, workshop);
    const later = allRows.slice(allRows.indexOf(row) + 1);
    return drafts.map((draft) => ({ ...draft, notes: settleConditions(draft.notes, later) }));
  };
  return days.map(({ title, rows }) => {
    const origin = parseTime(rows[0]?.from ?? '') ?? 0;
    let end = 0;
    const timed = rows.map((row) => {
      // A table may leave a gap, but a row can't begin before the one above it is over.
      const start = Math.max(end, (parseTime(row.from) ?? 0) - origin);
      end = start + row.minutes;
      const drafts = draftRow(row);
      const stops = timeStops(drafts, start, row.minutes);
      return { ...row, start, stops, neededMinutes: countNeededMinutes(drafts) };
    });
    const last = timed.flatMap(({ stops }) => stops).at(-1);
    return { title, origin, rows: timed, farewell: draftFarewell(last, end, material) };
  });
}

/** The stops of all days in one list. Each day begins with the arrival, and minutes without a stop are a reserve. */
export function listStops(days: readonly Timetable[]): readonly DayStop[] {
  const all = days.flatMap(({ title, origin, rows, farewell }) => [
    draftArrival(days.length > 1 ? title : 'Arrival', origin),
    ...rows.flatMap(({ stops }) => stops),
    ...(farewell ? [farewell] : []),
  ]);
  const makeUnique = makeIdCounter();
  return all.map((stop, i) => {
    const { from = 0, minutes = 0 } = all[i - 1] ?? {};
    const reserve = stop.from - from - minutes;
    return { ...stop, id: makeUnique(stop.id), ...(reserve > 0 && { reserve }) };
  });
}

/** The minutes of a row in which people write code. */
export function countWritingMinutes({ stops }: TimetableRow): number {
  return stops.filter(isWriting).reduce((sum, { minutes }) => sum + minutes, 0);
}

/** The slides, games, labs and outages that aren't among the planned stops. */
function listOthers(planned: readonly DayStop[], material: TeachingMaterial): readonly DayStop[] {
  const groups = [
    ...material.topics
      .filter(({ isInCourse, exercise }) => isInCourse || exercise === undefined)
      .flatMap((topic) => [draftUnplanned(topic), draftLab(topic), draftContest(topic)]),
    material.outages.map((outage) => draftOutage(outage, 'Outages')),
  ];
  const taken = new Set(planned.map(({ id }) => id));
  return groups.flatMap((group) => {
    const drafts = group.filter(({ id }) => !taken.has(id));
    for (const { id } of drafts) taken.add(id);
    return timeStops(drafts, 0, countNeededMinutes(drafts));
  });
}

/** If neither a row nor a deck says how long people write, they get all of the exercise's minutes. */
function draftUnplanned(topic: TeachingTopic): readonly DraftStop[] {
  return draftTopic(topic).map((draft) =>
    isWriting(draft) ? { ...draft, minutes: draft.minutes ?? topic.exercise?.minutes } : draft,
  );
}

/** An agenda may have an exercise that the course file leaves out, and the room doesn't build that deck. */
function replaceMissingSlide(stop: DayStop, built: readonly string[]): DayStop {
  if (stop.shown.kind !== 'slide' || built.includes(stop.shown.deck)) return stop;
  const notes = `**To show this slide, add its exercise to \`course.txt\`.**\n\n${stop.notes}`;
  return { ...stop, shown: { kind: 'heading', text: stop.chapter }, notes };
}

function timeStops(
  drafts: readonly DraftStop[],
  start: number,
  rowMinutes: number,
): readonly DayStop[] {
  const fitted = fitMinutes(drafts, rowMinutes);
  let end = start;
  return drafts.map((draft, i) => {
    const { id, chapter, exercise } = draft;
    const [from, minutes] = [end, fitted[i] ?? 0];
    end += minutes;
    const clock = minutes > 0 ? draft.clock : undefined;
    // A task's slide has the notes of its clock, and so its milestones move with the clock's.
    const timed = drafts[i + 1]?.clock === 'write' ? i + 1 : i;
    const planned = drafts[timed]?.minutes;
    const notes = rewriteMilestones(draft, planned ? (fitted[timed] ?? 0) / planned : 1);
    const isTask = timed !== i || isWriting(draft);
    const shown =
      isTask && draft.shown.kind === 'slide'
        ? { ...draft.shown, minutes: fitted[timed] }
        : draft.shown;
    const action = nameAction(clock, minutes) ?? draft.action;
    const line = nameSlides(drafts, i) ?? draft.line;
    return { id, chapter, line, action, shown, clock, exercise, from, minutes, notes };
  });
}

function nameAction(clock: DayStop['clock'], minutes: number): string | undefined {
  if (!isWriting({ clock })) return undefined;
  return `Start ${plural(minutes, 'minute')}${clock === 'finish' ? ' to finish' : ''}`;
}

/** The line that an ordinary slide shares with those around it, such as `Slides 1–5`. A single one has its heading. */
function nameSlides(drafts: readonly DraftStop[], at: number): string | undefined {
  const numbers = drafts.map(({ line, shown }) =>
    line === SLIDES_LINE && shown.kind === 'slide' ? shown.slide + 1 : undefined,
  );
  const own = numbers[at];
  if (own === undefined) return undefined;
  let [first, last] = [own, own];
  while (numbers[at + first - own - 1] === first - 1) first--;
  while (numbers[at + last - own + 1] === last + 1) last++;
  return first === last
    ? drafts[at]?.action.replace(`Slide ${own}: `, '')
    : `Slides ${first}–${last}`;
}

/**
 * A deck can't know the agenda, so its notes may say "If your course has exercise 08, leave this for then." That
 * sentence becomes an instruction if one of the `later` rows teaches the exercise, and is dropped otherwise.
 */
function settleConditions(notes: string, later: readonly AgendaRow[]): string {
  const settle = (_: string, number: string, advice: string) =>
    later.some(({ exercise }) => exercise?.startsWith(`${number}-`))
      ? `Exercise ${number} comes later, so ${advice}`
      : '';
  return notes.replaceAll(/If your course has exercise (\d\d), (leave [^.]*\. *)/g, settle);
}

/**
 * Rewrites milestones such as "step 3 by minute 22, and step 6 by 38", so that they count from the stop's beginning.
 * They count from the deck's, which no clock in the room shows. `stretch` is 2 if the stop got twice its minutes.
 */
function rewriteMilestones({ notes, deckMinute }: DraftStop, stretch: number): string {
  if (deckMinute === undefined) return notes;
  const rewrite = (_: string, minute: string) =>
    `${plural(Math.round((Number(minute) - deckMinute) * stretch), 'minute')} in`;
  return notes.replaceAll(/\bminute \d[^.]*/g, (sentence) =>
    sentence.replaceAll(/(?:\bminute |(?<=\bminute \d+ to |\bby ))(\d+)/g, rewrite),
  );
}
