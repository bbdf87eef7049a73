import { stringify } from 'csv-stringify/sync';

type Cell = string | number;

/** Rows as CSV (RFC 4180). Semicolons are for countries with a decimal comma. */
export function formatCsv(rows: readonly (readonly Cell[])[], separator = ','): string {
  const number = (value: number) => ({
    value: String(value).replace('.', separator === ';' ? ',' : '.'),
    quoted_string: false,
  });
  return stringify(rows as Cell[][], {
    delimiter: separator,
    quoted_string: true,
    cast: { number },
  });
}

/**
 * Rows as CSV for a spreadsheet, when others wrote the texts. An apostrophe keeps a text from being run as a formula
 * (CSV injection), also where a spreadsheet splits it at another separator than ours. Excel needs the byte order mark
 * at the start to read UTF-8.
 */
export function spreadsheet(rows: readonly (readonly Cell[])[], separator = ','): string {
  const harmless = (cell: Cell) => (typeof cell === 'number' ? cell : addFormulaGuards(cell));
  return `\uFEFF${formatCsv(
    rows.map((cells) => cells.map(harmless)),
    separator,
  )}`;
}

/** One cell's text as `spreadsheet` writes it. */
export function addFormulaGuards(cell: string): string {
  return cell.replaceAll(NEEDS_GUARD, "'$&");
}

/** A cell's text without the apostrophes that `spreadsheet` adds, or the one that people type to keep the zeros of `'007`. */
export function removeFormulaGuards(cell: string): string {
  return cell.replaceAll(NEEDS_GUARD, (guarded) => guarded.replace(/^'/, ''));
}

/** The start of a formula, or an apostrophe that looks like a guard. That one gets another, so that reading keeps it. */
const NEEDS_GUARD = /(?<=(?:^|[,;\t\r\n"])\s*)'*[=+\-@＝＋－＠]|(?<=^\s*)'+\d/g;
