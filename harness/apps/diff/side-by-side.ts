// Prints the rows of a diff (see rows.ts) for the terminal, with the attempt on the left and the solution on the right.
import { paint } from '../../workspace/terminal/paint.ts';
import { visible } from '../../workspace/terminal/visible.ts';
import { type CodeLine, markedLines, type DiffRow } from './rows.ts';

export interface SideBySideLayout {
  /** The heading of the attempt's column: `theirs` or `yours`. */
  readonly name: string;
  readonly columns: number;
  /** Lines of the solution that get an arrow. */
  readonly pointed?: readonly number[] | undefined;
}

/** Rows in two columns, or in a narrow terminal one side after the other. Long lines are broken, and never cut off. */
export function sideBySide(
  rows: readonly DiffRow[],
  { name, columns, pointed }: SideBySideLayout,
): string {
  const colour = paint();
  const marked = markedLines(rows);
  const isWide = columns >= SIDE_BY_SIDE_FROM;
  const width = isWide ? Math.floor((columns - 3) / 2) : columns - 1;
  const fileAbove = (at: number) =>
    rows.slice(0, at).findLast(({ theirs }) => theirs)?.theirs?.imported?.name;
  /** The heading above the first line of an imported file. The solution's side stays empty there. */
  const headingAt = (at: number, side: 'theirs' | 'ours') => {
    const file = rows[at]?.theirs?.imported?.name;
    if (file === undefined || file === fileAbove(at)) return [];
    return broken(`in ${file}`, width - GUTTER).flatMap((part) => {
      if (side === 'ours') return isWide ? [''] : [];
      return colour.dim(`${' '.repeat(GUTTER)}${part}`.padEnd(isWide ? width : 0));
    });
  };
  const cellsOf = (side: 'theirs' | 'ours', title: string, sign: string, tint: typeof colour) => {
    let indent = 0;
    const cells = rows.map((row) => {
      const line = row[side];
      if (line === undefined) return [];
      if (line.isFirst) indent = spaced(line).search(/\S/);
      const isMarked = marked.has(line);
      const isPointed = side === 'ours' && pointed?.includes(line.number);
      const text = spaced(line).replace(new RegExp(`^ {0,${indent}}`), '');
      return broken(text, width - GUTTER).map((part, i) => {
        const mark = `${isPointed ? '›' : ' '}${isMarked ? sign : ' '}`;
        const cell = `${(i === 0 ? String(line.imported?.line ?? line.number) : '').padStart(4)}${mark} ${part}`;
        const padded = isWide && side === 'theirs' ? cell.padEnd(width) : cell;
        return isMarked ? tint(padded) : padded;
      });
    });
    const head = colour.dim(`${' '.repeat(GUTTER)}${title}`.padEnd(isWide ? width : 0));
    return [[head], ...cells.map((cell, at) => [...headingAt(at, side), ...cell])];
  };
  const left = cellsOf('theirs', name, '-', colour.red);
  const right = cellsOf('ours', 'solution', '+', colour.green);
  if (!isWide) return [...left.flat(), '', ...right.flat()].join('\n');
  return left
    .flatMap((cell, i) =>
      Array.from({ length: Math.max(cell.length, right[i]?.length ?? 0) }, (_, n) =>
        `${cell[n] ?? ' '.repeat(width)} ${colour.dim('│')}${right[i]?.[n] ?? ''}`.trimEnd(),
      ),
    )
    .join('\n');
}

function spaced({ text }: CodeLine): string {
  return visible(text.replaceAll('\t', '  ').trimEnd());
}

/** Breaks a line of code at spaces, or else at signs. The rest is indented a little more. */
function broken(text: string, width: number): readonly string[] {
  const indent = ' '.repeat(Math.min(text.search(/\S|$/) + 4, width / 2));
  const parts: string[] = [];
  let rest = text;
  while (rest.length > width) {
    const places = [' ', '(', '.'].map((sign) => rest.lastIndexOf(sign, width - 1) + 1);
    const at = places.find((place) => place > width / 2 + 1) ?? width;
    parts.push(rest.slice(0, at).trimEnd());
    rest = indent + rest.slice(at);
  }
  return [...parts, rest];
}

/** The narrowest terminal that gets two columns. In a narrower one, most lines of code would be broken. */
const SIDE_BY_SIDE_FROM = 100;
/** The characters before each line of code: its number, an arrow, and a sign. */
const GUTTER = 7;
