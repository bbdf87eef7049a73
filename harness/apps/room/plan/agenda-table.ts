// Reads the rows of an agenda's table: when each begins, how long it takes and what it's about. Where a row leaves that
// open, the table gets a fault, because a guess would only show in front of the class.
import type { Tokens } from 'marked';
import { digitsOf, headingOf } from '../../../workspace/exercises/catalog.ts';
import {
  type AgendaColumn,
  type AgendaColumns,
  findAgendaColumns,
  HOURS_TITLE,
} from './agenda-columns.ts';
import { exerciseIn, findDoubtfulExercise, readOwnLength } from './row-words.ts';
import { stripMarkdown } from './sections.ts';
import { parseLength, parseTimeRange } from './typed-time.ts';

export interface AgendaFault {
  /** Names the row, and says what's wrong with it. */
  readonly problem: string;
  readonly remedy: string;
}

/** A row whose start and length are known, both in minutes. */
export interface TimedRow {
  readonly start: number;
  readonly minutes: number;
  readonly what: string;
  readonly exercise: string | undefined;
}

/** A row with only those times that it has itself. */
interface TypedRow {
  readonly cells: readonly string[];
  readonly what: string;
  readonly start: number | undefined;
  readonly end: number | undefined;
  readonly minutes: number | undefined;
  /** Whether its length is spelled like `1:30`, which somebody may have meant as a time, or as minutes and seconds. */
  readonly isLikeClock: boolean;
}

class UnclearRow extends Error {
  readonly remedy: string;

  constructor(cells: readonly string[], problem: string, remedy: string) {
    super(`the row '| ${cells.join(' | ')} |' ${problem}`);
    this.remedy = remedy;
  }
}

const HALF_DAY_MINUTES = 12 * 60;
/** After `11:30`, `1:00` is in the afternoon. A time that would be further ahead than this was left over from an edit. */
const MAX_STEP_MINUTES = 4 * 60;
const END_OF_DAY = /^(?:(?:the )?ende?(?: of .*)?|finish|close|done)?\W*$/i;
const TOTAL = /^(?:total|sum)(?: time| minutes)?\W*$/i;
const GIVE_MINUTES = 'write its minutes there, such as 30';

/** Undefined if a table isn't an agenda. */
export function readAgendaTable({
  header,
  rows,
}: Tokens.Table): { readonly rows: readonly TimedRow[]; readonly fault?: AgendaFault } | undefined {
  const [titles = [], ...below] = [header, ...rows].map((row) => row.map(({ text }) => text));
  // Markdown takes a table's first row for its titles, even if it has none.
  const lacksTitles = titles
    .map(stripMarkdown)
    .some((cell) => parseTimeRange(cell) ?? parseLength(cell));
  const table = lacksTitles ? [titles, ...below] : below;
  const columns = findAgendaColumns(
    titles.map((title, index) => ({
      index,
      title: lacksTitles ? '' : stripMarkdown(title),
      cells: table.map((cells) => readCell(cells[index])).filter(Boolean),
    })),
  );
  if (columns === undefined) return undefined;
  try {
    const items = table.filter((cells) => isItem(cells, columns));
    return { rows: timeRows(moveToAfternoon(items.map((cells) => readRow(cells, columns)))) };
  } catch (error) {
    if (!(error instanceof UnclearRow)) throw error;
    return { rows: [], fault: { problem: error.message, remedy: error.remedy } };
  }
}

/** A cell's text. A dash stands for an empty cell. */
function readCell(cell = ''): string {
  return stripMarkdown(cell).replace(/^\p{Pd}+$/u, '');
}

/** False for an empty row, a label such as `Morning` in the column of times, and the sum below the minutes. */
function isItem(cells: readonly string[], { what }: AgendaColumns): boolean {
  const texts = cells.map(readCell);
  return (
    !texts.some((text) => TOTAL.test(text)) &&
    (texts[what.index] !== '' || /\d/.test(texts.join('')))
  );
}

function readRow(cells: readonly string[], columns: AgendaColumns): TypedRow {
  const textIn = (column: AgendaColumn | undefined) =>
    column ? readCell(cells[column.index]) : '';
  const [from, to] = [columns.from, columns.to].map(textIn).map((text) => {
    const range = parseTimeRange(text);
    // A word such as "then" lets the row follow the one above.
    if (range === undefined && /\d/.test(text))
      throw new UnclearRow(cells, `has '${text}' for its time`, 'write a time there, such as 9:30');
    return range;
  });
  const length = textIn(columns.minutes);
  const isInHours = HOURS_TITLE.test(columns.minutes?.title ?? '') && /^[\d.,]+$/.test(length);
  const minutes = parseLength(isInHours ? `${length} h` : length);
  if (minutes === undefined && length !== '')
    throw new UnclearRow(
      cells,
      `has '${length}' for its minutes`,
      'write a length there, such as 90 min',
    );
  const what = cells[columns.what.index] ?? '';
  const doubtful = findDoubtfulExercise(what);
  if (doubtful)
    throw new UnclearRow(
      cells,
      `may or may not mean the exercise ${headingOf(doubtful)}`,
      `begin that row with 'Exercise ${digitsOf(doubtful)}' if it does, and without that number otherwise`,
    );
  const end = from?.end ?? to?.start;
  return { cells, what, start: from?.start, end, minutes, isLikeClock: length.includes(':') };
}

/** Reads the times of a 12-hour clock, on which `1:00` follows `12:30`. */
function moveToAfternoon(rows: readonly TypedRow[]): readonly TypedRow[] {
  let latest = 0;
  const follow = (time: number | undefined) => {
    if (time === undefined) return undefined;
    const step = time + HALF_DAY_MINUTES - latest;
    latest = time >= 60 && step >= 0 && step <= MAX_STEP_MINUTES ? time + HALF_DAY_MINUTES : time;
    return latest;
  };
  return rows.map((row) => {
    // `1:00–2:30 pm` only says once that it's in the afternoon.
    const isLate = row.start !== undefined && (row.end ?? 0) - row.start > HALF_DAY_MINUTES;
    if (isLate) latest = row.start + HALF_DAY_MINUTES;
    return { ...row, start: follow(row.start), end: follow(row.end) };
  });
}

function timeRows(rows: readonly TypedRow[]): readonly TimedRow[] {
  const first = Math.max(
    0,
    rows.findIndex(({ start }) => start !== undefined),
  );
  const minutesBefore = rows.slice(0, first).reduce((sum, { minutes = 0 }) => sum + minutes, 0);
  let end = Math.max(0, (rows[first]?.start ?? 0) - minutesBefore);
  return rows.flatMap((row, i) => {
    const { what, start = end } = row;
    const isOnlyEnd = (row.minutes ?? row.end) === undefined && END_OF_DAY.test(readCell(what));
    if (isOnlyEnd && i === rows.length - 1) return [];
    const minutes = findMinutes(row, start, rows[i + 1]?.start);
    end = start + minutes;
    return [{ start, minutes, what, exercise: exerciseIn(what) }];
  });
}

/** A row's own minutes, or else those until its end or until the `next` row's start, or else those in its words. */
function findMinutes(row: TypedRow, start: number, next: number | undefined): number {
  const { cells, end } = row;
  const until = end ?? next;
  const minutes = row.minutes ?? (until === undefined ? readOwnLength(row.what) : until - start);
  if (minutes === undefined)
    throw new UnclearRow(
      cells,
      "doesn't say how long it takes",
      `${GIVE_MINUTES}, or put a row with a time and 'End' below it`,
    );
  if (row.minutes === undefined && (minutes <= 0 || minutes >= HALF_DAY_MINUTES))
    throw new UnclearRow(
      cells,
      `would take ${minutes} minutes, going by the times`,
      'correct the times',
    );
  if (end !== undefined && end - start !== minutes)
    throw new UnclearRow(
      cells,
      `has ${minutes} minutes, but ${end - start} between its times`,
      'correct one of them',
    );
  // Plain minutes push the next row back, so that people can lengthen a row without typing all later times again.
  if ((row.minutes === undefined || row.isLikeClock) && start + minutes > (next ?? Infinity))
    throw new UnclearRow(
      cells,
      'ends after the next row begins',
      `correct the times, or ${GIVE_MINUTES}`,
    );
  return minutes;
}
