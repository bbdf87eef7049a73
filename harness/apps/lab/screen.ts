// Draws a lab's tables as text, for `npm run lab`. svg.ts draws them as a picture.
import { wrap } from '../../engine/text/wrap.ts';
import { type FilledTable, measureColumns } from '../../teaching/lab/tables.ts';

/** Draws the tables for a terminal with 80 columns, and below them `model`, which says what the lab simulates. */
export function drawLabTables(
  tables: readonly FilledTable[],
  model: string,
  bold: (text: string) => string,
): string {
  const paragraphs = tables.flatMap((table) => [
    wrap(table.title, WIDTH).map((line) => bold(line)),
    drawRows(table),
    ...(table.remark ? [wrap(table.remark, WIDTH)] : []),
  ]);
  return [...paragraphs, wrap(model, WIDTH)]
    .map((lines) => lines.map((line) => ` ${line}\n`).join(''))
    .join('\n');
}

/** The first column is aligned to the left, and the numbers to the right. */
function drawRows(table: FilledTable): readonly string[] {
  const widths = measureColumns(table);
  return table.rows.map((row) => {
    const cells = row.map((cell, i) =>
      i === 0 ? cell.padEnd(widths[i]!) : cell.padStart(widths[i]!),
    );
    return `  ${cells.join('  ')}`.trimEnd();
  });
}

/** Characters in a line, after the space that it begins with. */
const WIDTH = 79;
