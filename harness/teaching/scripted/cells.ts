// How a failure quotes the cell of a table that it contradicts. People change tables to see what happens, and without the
// quote they would look for the mistake in their code.
import { BadSchedule, Broken } from '../../engine/checks/verdict.ts';
import type { TableRow } from '../../engine/counterexample/story.ts';
import { type Row, readTable } from './schedule.ts';

const TABLE_SAYS = 'The table says';

/** The sentence that quotes a cell. */
export const quoteCell = (cell: string) => `${TABLE_SAYS} '${cell}'.`;

/** A failure's sentence without the quote at its end, for the game, which shows the row itself. */
export const withoutQuotedCell = (sentence: string) => sentence.split(` ${TABLE_SAYS} '`)[0]!;

/** A cell is wrong whatever the attempt does, so the report shows neither a run nor the attempt's code. */
export class WrongCell extends BadSchedule {
  constructor(cell: string, why: string) {
    super(cell, why);
    this.message = `${why} ${quoteCell(cell)}`;
  }
}

/**
 * Ends a check with a mistake in its table. Only call this if the right value follows from the table alone, because the
 * verdict is *error*. `why` is a sentence with that value.
 *
 * @throws WrongCell always
 */
export function refuseCell(cell: string, why: string): never {
  throw new WrongCell(cell, why);
}

/**
 * Plays a table. If a row expects something else than what happens, the error gets that row as its `tableRow`. A broken
 * invariant or rule gets none, because that's wrong whatever the table says. Nor does a row that a variant has reworded.
 */
export function quotingFailedRow(table: string, play: () => void): void {
  try {
    play();
  } catch (error) {
    const { playedRow, failedRow }: { playedRow?: Row; failedRow: number } = Object(error);
    throw playedRow ? withTableRow(error, table, playedRow, failedRow) : error;
  }
}

/** For a table that no protocol plays: runs a check of one of its rows, so that a failure quotes that row. */
export function judgeRow(table: string, row: Row, check: () => void): void {
  try {
    check();
  } catch (error) {
    throw withTableRow(error, table, row, Infinity);
  }
}

function withTableRow(error: unknown, table: string, row: Row, nth: number): unknown {
  if (!mayBeDueToTable(error)) return error;
  return Object.assign(error as Error, { tableRow: findDrawnRow(table, row, nth) });
}

function mayBeDueToTable(error: unknown): boolean {
  if (error instanceof BadSchedule) return error.trace !== undefined;
  return error instanceof Broken && !error.objection.name;
}

/** The table's row that was played in the `nth` place. A variant may have added rows before it. */
function findDrawnRow(table: string, played: Row, nth: number): TableRow | undefined {
  const { columns, rows } = readTable(table, () => {});
  const cellsOf = ({ answers }: Row) => columns.map((column) => answers.get(column) ?? '·');
  const isPlayed = (row: Row) =>
    row.deed === played.deed && cellsOf(row).join() === cellsOf(played).join();
  const index = rows.findLastIndex((row, i) => i <= nth && isPlayed(row));
  const [, ...lines] = table.matchAll(/^.*\S.*$/gm);
  const line = lines[index];
  if (line === undefined) return undefined;
  const words = [played.deed, ...(played.answers.size > 0 ? cellsOf(played) : [])];
  return { words, upTo: table.slice(0, line.index + line[0].length) };
}
