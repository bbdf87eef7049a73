// Reads a workshop's agendas, which are Markdown tables with the minutes of each item. `npm run room` follows
// and prints them, and `npm run verify` keeps their sums up to date. Instructors write their own tables,
// so the parser accepts several spellings.
import { posix } from 'node:path';
import { marked, type Tokens } from 'marked';
import {
  type Exercise,
  exercises,
  matchExercises,
  headingOf,
} from '../../../workspace/exercises/catalog.ts';

/** One day's running order. A course has one for each of its days. */
export interface Agenda {
  readonly title: string;
  /** What's typed after `--agenda`. */
  readonly name: string;
  readonly rows: readonly AgendaRow[];
  /** Names the first row whose minutes aren't a whole number. Such an agenda can't be followed. */
  readonly fault?: string | undefined;
}

export interface AgendaRow {
  /** The time since the start, such as `1:05`. */
  readonly from: string;
  readonly minutes: number;
  /** What happens in these minutes, in Markdown. */
  readonly what: string;
  /** The id of the exercise that this row teaches, if any. */
  readonly exercise: string | undefined;
}

/** The pages with our agendas, from the root of the checkout. */
export const WORKSHOP_PAGE = 'WORKSHOP.md';
export const FOUR_DAYS_PAGE = 'docs/teaching/four-days.md';

/** The agendas in a page: each table with a column of minutes, under the heading above it. */
export function agendasIn(workshop: string): readonly Agenda[] {
  const agendas: Agenda[] = [];
  let title = '';
  for (const token of marked.lexer(workshop.replaceAll(/^(#+)(?=[^#\s])/gm, '$1 '))) {
    if (token.type === 'heading') title = (token as Tokens.Heading).text.replace(SUM, '');
    const table = token.type === 'table' ? readTable(token as Tokens.Table) : undefined;
    if (table) agendas.push({ title, name: nameAgenda(title), ...table });
  }
  return agendas;
}

/** The name that `--agenda` takes for a title: `A first session` becomes `first-session`. */
export function nameAgenda(title: string): string {
  const words = title.normalize().toLowerCase().replace(/^a /, '');
  return (words.match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).join('-');
}

/** Sets each row's `from` to the sum of the minutes of the rows before it. */
export function addedUp(rows: readonly AgendaRow[]): readonly AgendaRow[] {
  return rows.map((row, i) => ({ ...row, from: formatTime(minutesOf(rows.slice(0, i))) }));
}

/** Formats minutes as an agenda does: 65 becomes `1:05`. */
export function formatTime(minutes: number): string {
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`;
}

/** Reads a time such as `1:05` or `9.30` as minutes. Undefined if it isn't one. */
export function parseTime(time: string): number | undefined {
  const [, hours, minutes] = /^(\d+)[:.](\d\d)/.exec(time) ?? [];
  return hours === undefined ? undefined : Number(hours) * 60 + Number(minutes);
}

export function minutesOf(rows: readonly AgendaRow[]): number {
  return rows.reduce((sum, { minutes }) => sum + minutes, 0);
}

/**
 * Undefined if a table isn't an agenda. The minutes are in the second or else the first column, whichever mostly has whole
 * numbers, or is called so. The next column says what happens, and the one before has the start.
 */
function readTable({
  header,
  rows: cells,
}: Tokens.Table): Pick<Agenda, 'rows' | 'fault'> | undefined {
  const table = cells.map((row) => row.map(({ text }) => text));
  const isMinutes = (at: number) => {
    const filled = table.map((row) => row[at]).filter((cell) => cell);
    const share = filled.filter((cell) => MINUTES.test(cell!)).length / filled.length;
    return share > 0.5 || (share > 0 && /^min(ut\w+|s)?\.?$/i.test(header[at]?.text ?? ''));
  };
  const at = [1, 0].find(isMinutes);
  if (at === undefined) return undefined;
  const odd = table.find((row) => !MINUTES.test(row[at] ?? ''));
  const fault = odd && `the row '| ${odd.join(' | ')} |' has '${odd[at]}' for its minutes`;
  const rows = table.map((row) => {
    const [from = '', what = ''] = [row[at - 1], row[at + 1]];
    return { from, minutes: Number.parseInt(row[at] ?? '') || 0, what, exercise: exerciseIn(what) };
  });
  return { rows: rows.every(({ from }) => from === '') ? addedUp(rows) : rows, fault };
}

/** The id of the exercise that a row names, by a link to its folder or by the number that the row begins with. */
function exerciseIn(what: string): string | undefined {
  const [, linked] = /\]\([./]*exercises[\\/](\d\d-[\w-]+)/.exec(what) ?? [];
  const [, number] = /^\W*(?:exercise )?(\d\d)\b/i.exec(what) ?? [];
  return linked ?? (number && matchExercises(number, exercises())[0]?.id);
}

/** A Markdown link to an exercise's lesson, for a page with this path. */
export function lessonLink(exercise: Exercise, page: string): string {
  const href = posix.relative(posix.dirname(page), `${exercise.folder}/README.md`);
  return `[${headingOf(exercise)}](${href})`;
}

/** The sum at the end of an agenda's heading: `: 90 minutes`, or `(90 min)`. */
const SUM = /\s*[:(,–-]\s*\d+\s*min\w*\W*$/i;
const MINUTES = /^(\d+\s*(min\w*\.?)?)?$/i;
