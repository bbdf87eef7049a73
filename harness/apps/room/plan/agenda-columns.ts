// Finds out which column of an agenda's table is which. A title that we know decides that, and otherwise the cells do,
// so the titles may be in any language.
import { exerciseIn, isBreak } from './row-words.ts';
import { parseLength, parseTimeRange } from './typed-time.ts';

export interface AgendaColumn {
  readonly index: number;
  readonly title: string;
  /** The cells that aren't empty, without their Markdown. */
  readonly cells: readonly string[];
}

export interface AgendaColumns {
  readonly from: AgendaColumn | undefined;
  readonly to: AgendaColumn | undefined;
  readonly minutes: AgendaColumn | undefined;
  readonly what: AgendaColumn;
}

export const HOURS_TITLE = /^(?:h|hrs|hours)$|\((?:h|hrs|hours)\)|\bin hours$/i;
const MINUTES_TITLE = /^(?:min(?:ut\p{L}+|s)?|dur(?:ation|ée)|length|dauer)\b|\(min\p{L}*\.?\)/iu;
const FROM_TITLE = /^(?:from|starts?|begins?)\b/i;
const TO_TITLE = /^(?:to|until|ends?)\b/i;
const WHAT_TITLE = /^(?:what|topic|activity)\b/i;
const CLOCK_TIME = /\d[:.h]\d\d|[ap]\.?m|uhr|^(?:0\d|[7-9]|\d\d) ?h/i;
const NUMBER_TITLE = /^(?:#|no\.?|nr\.?)$/i;

/** Undefined if the table has neither times nor minutes, and so is no agenda. */
export function findAgendaColumns(all: readonly AgendaColumn[]): AgendaColumns | undefined {
  const numeric = all.filter(({ title }) => !WHAT_TITLE.test(title) && !NUMBER_TITLE.test(title));
  const titled = numeric.find(
    ({ title, cells }) =>
      (MINUTES_TITLE.test(title) || HOURS_TITLE.test(title)) &&
      cells.some((cell) => isLength(cell) || HOURS_TITLE.test(title)),
  );
  const times = numeric.filter((column) => column !== titled && hasTimes(column));
  const from = times.find(({ title }) => !TO_TITLE.test(title));
  const to = times.find((column) => column !== from);
  const minutes =
    titled ??
    guessMinutes(
      numeric.filter((column) => !times.includes(column)),
      from !== undefined,
    );
  if (from === undefined && minutes === undefined) return undefined;
  const others = all.filter((column) => column !== minutes && !times.includes(column));
  const what = guessWhat(others, (minutes ?? from)!);
  return what && { from, to, minutes, what };
}

function isLength(cell: string): boolean {
  return parseLength(cell) !== undefined;
}

/** Whether most cells fit. */
function hasMostly(cells: readonly string[], fits: (cell: string) => unknown): boolean {
  return cells.filter(fits).length > cells.length / 2;
}

/** `9` and `1h` may be times or lengths, so a column needs cells that only a time looks like, or a title that says so. */
function hasTimes({ title, cells }: AgendaColumn): boolean {
  // Labels such as `Morning` say nothing about the column.
  const numbers = cells.filter((cell) => /\d/.test(cell));
  const isTitled = (FROM_TITLE.test(title) || TO_TITLE.test(title)) && numbers[0] !== '0';
  return hasMostly(numbers, (cell) => parseTimeRange(cell) && (isTitled || CLOCK_TIME.test(cell)));
}

/** Many tables have numbers somewhere, so without times, only the first two columns count. */
function guessMinutes(
  columns: readonly AgendaColumn[],
  hasStarts: boolean,
): AgendaColumn | undefined {
  const lengths = columns.filter(
    (column) =>
      (hasStarts || column.index < 2) &&
      hasMostly(column.cells, isLength) &&
      !FROM_TITLE.test(column.title),
  );
  const likely = lengths.filter(
    (column) => !isNumbering(column) && !column.cells.some((cell) => /^0\d$/.test(cell)),
  );
  return likely.find(({ index }) => index > 0) ?? likely[0] ?? (hasStarts ? undefined : lengths[0]);
}

/** Whether a column only counts the rows. */
function isNumbering({ cells }: AgendaColumn): boolean {
  return cells.length > 1 && cells.every((cell, i) => Number(cell) === i + 1);
}

/** The column in which most rows are known to the room. Among equals, it's the one after the minutes. */
function guessWhat(
  columns: readonly AgendaColumn[],
  timing: AgendaColumn,
): AgendaColumn | undefined {
  const countKnown = ({ cells }: AgendaColumn) =>
    cells.filter((cell) => /\p{L}/u.test(cell) && (isBreak(cell) || exerciseIn(cell))).length;
  const isNext = ({ index }: AgendaColumn) => Number(index === timing.index + 1);
  return (
    columns.find(({ title }) => WHAT_TITLE.test(title)) ??
    columns
      .filter((column) => column.cells.length > 0 && !isNumbering(column))
      .toSorted((a, b) => countKnown(b) - countKnown(a) || isNext(b) - isNext(a))[0]
  );
}
