// Reads a workshop's agendas, which are Markdown tables with the minutes of each item. `npm run room` follows
// and prints them, and `npm run verify` keeps their sums up to date. Instructors write their own tables,
// so agenda-table.ts accepts many spellings.
import { posix } from 'node:path';
import { marked, type Token, type Tokens } from 'marked';
import { type Exercise, headingOf } from '../../../workspace/exercises/catalog.ts';
import { type AgendaFault, readAgendaTable } from './agenda-table.ts';

/** One day's running order. A course has one for each of its days. */
export interface Agenda {
  readonly title: string;
  /** What's typed after `--agenda`. */
  readonly name: string;
  readonly rows: readonly AgendaRow[];
  /** Names the first row that's unclear. Such an agenda can't be followed. */
  readonly fault?: AgendaFault | undefined;
}

export interface AgendaRow {
  /** The time since the start or the time of day, such as `1:05`. */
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

/** The agendas in a page: each table with times or minutes, under the heading above it. */
export function agendasIn(workshop: string): readonly Agenda[] {
  const agendas: Agenda[] = [];
  let title = '';
  const tokens = readTokens(workshop);
  for (const [i, token] of tokens.entries()) {
    if (token.type === 'heading') title = titleOf(token);
    const table = token.type === 'table' ? readAgendaTable(token as Tokens.Table) : undefined;
    if (table === undefined) continue;
    const rows = table.rows.map(({ start, ...row }) => ({ from: formatTime(start), ...row }));
    const fault = findCutOffRow(tokens[i + 1]) ?? table.fault;
    agendas.push({ title, name: nameAgenda(title), rows, fault });
  }
  return agendas;
}

/** The title of the heading that this name of an agenda leads to, whether or not there's an agenda below it. */
export function findAgendaHeading(workshop: string, name: string): string | undefined {
  const headings = readTokens(workshop).filter(({ type }) => type === 'heading');
  return headings.map(titleOf).find((title) => nameAgenda(title) === name);
}

function readTokens(workshop: string): readonly Token[] {
  const page = workshop.replaceAll(/^(#+)(?=[^#\s])/gm, '$1 ');
  return marked.lexer(page).filter(({ type }) => type !== 'space');
}

function titleOf(heading: Token): string {
  return (heading as Tokens.Heading).text.replace(SUM, '');
}

/** An empty line ends a table, and Markdown takes the rows below it for a paragraph. */
function findCutOffRow(afterTable: Token | undefined): AgendaFault | undefined {
  const [row] =
    afterTable?.type === 'paragraph'
      ? (/^(?:\|.*|\d.*\|.*)/.exec(afterTable.raw.trim()) ?? [])
      : [];
  if (row === undefined) return undefined;
  const problem = `an empty line cuts off the row '${row.trim()}'`;
  return { problem, remedy: 'delete that empty line' };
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

export function minutesOf(rows: readonly AgendaRow[]): number {
  return rows.reduce((sum, { minutes }) => sum + minutes, 0);
}

/** A Markdown link to an exercise's lesson, for a page with this path. */
export function lessonLink(exercise: Exercise, page: string): string {
  const href = posix.relative(posix.dirname(page), `${exercise.folder}/README.md`);
  return `[${headingOf(exercise)}](${href})`;
}

/** The sum at the end of an agenda's heading: `: 90 minutes`, or `(90 min)`. */
const SUM = /\s*[:(,–-]\s*\d+\s*min\w*\W*$/i;
