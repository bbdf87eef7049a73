// Draws a lab's tables as a picture, which `npm run lab` saves. screen.ts draws them as text.
import { Canvas, GAP, LETTER, LINE, MARGIN } from '../../engine/counterexample/charts/canvas.ts';
import { wrap } from '../../engine/text/wrap.ts';
import { type FilledTable, measureColumns } from '../../teaching/lab/tables.ts';

/** Draws the tables as a self-contained SVG, and below them `model`, which says what the lab simulates. */
export function svg(title: string, tables: readonly FilledTable[], model: string): string {
  const canvas = new Canvas();
  canvas.text(MARGIN, title, 'title');
  canvas.down(LINE);
  for (const table of tables) {
    drawParagraph(table.title, 'head', canvas);
    canvas.down(GAP);
    drawRows(table, canvas);
    if (table.remark) drawParagraph(table.remark, '', canvas);
  }
  drawParagraph(model, '', canvas);
  return canvas.toSvg(title, WIDTH);
}

function drawParagraph(text: string, style: string, canvas: Canvas): void {
  canvas.down(LINE);
  for (const line of wrap(text, Math.floor((WIDTH - 2 * MARGIN) / LETTER))) {
    canvas.text(MARGIN, line, style);
    canvas.down(LINE);
  }
}

function drawRows(table: FilledTable, canvas: Canvas): void {
  const widths = measureColumns(table);
  for (const [i, row] of table.rows.entries()) {
    let x = MARGIN;
    for (const [column, cell] of row.entries()) {
      const end = x + widths[column]! * LETTER;
      const style = i === 0 ? 'head' : '';
      if (column === 0) canvas.text(x, cell, style);
      else canvas.text(end, cell, style, 'end');
      x = end + 3 * LETTER;
    }
    canvas.down(LINE);
  }
}

const WIDTH = 900;
