// Lays a story out for the room that there is. It needs no trace, so a window can be resized without another run.
import { wrap, wrapInto } from '../text/wrap.ts';
import { linesOfRows, rowsWithin } from './excerpt.ts';
import { suspectLines, suspectSizes } from './recording/suspect-lines.ts';
import type { RecordedCall } from './recording/recording.ts';
import type { Room } from './room.ts';
import type { Detail, Story } from './story.ts';
import { turnLines } from './turn-list.ts';

/** What a story's parts get of its room. The heading and the sentence always stay. */
export interface Layout {
  /** In lines. */
  readonly turns: number;
  readonly details: readonly Detail[];
  /** The number of the run's events. */
  readonly events: number;
  /** In lines. */
  readonly code: number;
  /** Whether there are empty lines where the text can be read without them. */
  readonly isAiry: boolean;
}

/** The sentence, the run, and the attendee's lines: as much of them as fits. */
export function fitStory(
  story: Story,
  room: Room,
  suspects: readonly RecordedCall[] = [],
): readonly string[] {
  const lines = render(story, suspects, layOut(story, room, suspects), room.columns);
  const dense = lines.length > room.rows ? lines.filter((line) => line !== '') : lines;
  return dense.slice(0, Math.max(0, room.rows));
}

/** A story with every event that it has, however long that gets. */
export function wholeStory(
  story: Story,
  columns: number,
  suspects: readonly RecordedCall[] = [],
): readonly string[] {
  const layout = { ...forScrolling(story, columns, suspects), events: Infinity, code: Infinity };
  return render(story, suspects, layout, columns);
}

/** Gives the room to the parts, in the order of their priority. A part that doesn't fit leaves its room to later ones. */
export function layOut(story: Story, room: Room, suspects: readonly RecordedCall[] = []): Layout {
  const most = forScrolling(story, room.columns, suspects);
  if (room.rows === Infinity) return most;

  let layout: Layout = { turns: 0, details: [], events: 0, code: 0, isAiry: false };
  const spare = (it = layout) => room.rows - render(story, suspects, it, room.columns).length;
  const grant = (more: Partial<Layout>) => {
    const fits = spare({ ...layout, ...more }) >= 0;
    if (fits) layout = { ...layout, ...more };
    return fits;
  };
  const grantDetails = (...kinds: readonly Detail['kind'][]) => {
    for (const detail of most.details)
      if (kinds.includes(detail.kind)) grant({ details: [...layout.details, detail] });
  };
  const grantEvents = (wanted: number) => {
    const count = most.events > 0 ? Math.min(wanted, story.run?.rows.length ?? 0) : 0;
    // The whole run needs no line for a count, so it may fit where one event less doesn't.
    if (count > layout.events && count <= room.rows) grant({ events: count });
    while (layout.events < count && grant({ events: layout.events + 1 }));
  };
  const grantCode = (wanted: number) => {
    for (let code = Math.min(wanted, room.rows); code > layout.code && !grant({ code });) code--;
  };
  const sizes = suspectSizes(suspects, room.columns);

  grantDetails('timers');
  // Turns tell the run by themselves, so they may take the empty lines, too.
  if (story.turns) layout = { ...layout, turns: spare() + layout.details.length };
  grantEvents(END_OF_RUN);
  grantDetails('chart', 'cycle');
  grantCode(Math.min(sizes.first, MAX_CODE_BEFORE_RUN));
  grantDetails('overview');
  grantEvents(ENOUGH_EVENTS);
  grantCode(sizes.likely);
  grantDetails('changes');
  grant({ isAiry: true });
  grantEvents(2 * ENOUGH_EVENTS);
  grantDetails('schedule');
  grantEvents(Infinity);
  return layout;
}

/** The number of events that led to a failure, but that its text has no room for. Turns tell all, as does one round of a cycle. */
export function eventsLeftOut(story: Story): number {
  const { run, turns, details } = story;
  if (!run || turns || details.some(({ kind }) => kind === 'cycle')) return 0;
  return run.events - forScrolling(story, WIDTH, []).events;
}

/** All parts, but only so much of the run that the story without its code fits on a page. */
function forScrolling(story: Story, columns: number, suspects: readonly RecordedCall[]): Layout {
  const { run, turns, details, isUnmarked } = story;
  const withoutRun = { turns: Infinity, details, events: 0, code: 0, isAiry: true };
  const left = PAGE - render(story, [], withoutRun, columns).length - 1;
  const height = Math.min(isUnmarked ? Infinity : MAX_DIAGRAM, left);
  return {
    ...withoutRun,
    // The values beside the code say what has changed.
    details: details.filter(({ kind }) => kind !== 'changes' || suspects.length === 0),
    events: run && (!turns || height >= MIN_DIAGRAM) ? rowsWithin(run, height) : 0,
    code: suspectSizes(suspects, columns).likely,
  };
}

function render(
  story: Story,
  suspects: readonly RecordedCall[],
  { turns, details, events, code, isAiry }: Layout,
  columns: number,
): readonly string[] {
  const width = columns > WIDTH ? columns - 4 : columns - 3;
  const sentence = wrapInto(story.sentence, width, Math.ceil(MAX_SENTENCE * (WIDTH / columns)));
  const run = events > 0 ? (columns >= WIDE && story.wideRun) || story.run : undefined;
  const runLines = run ? linesOfRows(run, events) : [];
  const codeLines = suspectLines(suspects, { rows: code, columns });
  // The line that counts what's left out sets the run apart from the code.
  const isSetApart = run && !isAiry && (events < run.events || run.omissions.length > 0);
  return [
    ...wrap(story.heading, width).map((line, i) => (i === 0 ? ' ' : INDENT) + line),
    ...(isAiry ? [''] : []),
    ...[...sentence, ...story.place].map((line) => INDENT + line),
    ...apart(story.turns && turns > 0 ? turnLines(story.turns, { rows: turns, columns }) : []),
    ...story.details.flatMap((detail) => (details.includes(detail) ? apart(detail.lines) : [])),
    ...apart(runLines.map((line) => (run?.head.length ? '  ' : INDENT) + line)),
    ...(isSetApart ? codeLines : apart(codeLines)),
  ].map((line) => line.trimEnd());
}

function apart(lines: readonly string[]): readonly string[] {
  return lines.length > 0 ? ['', ...lines] : [];
}

/** The columns of a story, unless the screen has another width. */
export const WIDTH = 80;
/** The columns for a story's `wideRun`. */
export const WIDE = 100;
const INDENT = '   ';
/** In events: the one that breaks, its trigger, and one that it contradicts. */
const END_OF_RUN = 3;
/** With fewer events, a diagram rarely shows a cause. */
const ENOUGH_EVENTS = 8;
// The other limits are in lines.
/** A longer function waits until the run has enough events. */
const MAX_CODE_BEFORE_RUN = 13;
/** A story without its code fits on a large screen. */
const PAGE = 40;
const MAX_DIAGRAM = 24;
/** A long list of turns tells the run by itself, and needs no scrap of a diagram. */
const MIN_DIAGRAM = 8;
const MAX_SENTENCE = 6;
