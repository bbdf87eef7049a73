// Shortens a step's side-by-side diff for `npm run diff`, so that it fits the screen. Each row gets a score for how
// likely it is to show the bug, and a sliding window finds the consecutive lines with the best total on each side.
// "Theirs" is the attempt, and "ours" is the solution.
import type { CodeLine, DiffRow } from './rows.ts';
import { type SideBySideLayout, sideBySide } from './side-by-side.ts';

/**
 * Renders the rows in at most `height` lines. Within the part shown of each side, only comments are left out, because a
 * gap in the code would look like the bug.
 */
export function excerpt(
  rows: readonly DiffRow[],
  layout: SideBySideLayout,
  height: number,
): string {
  const fits = (text: string) => text.split('\n').length <= height;
  const whole = sideBySide(rows, layout);
  if (fits(whole)) return whole;
  const all = rows.flatMap(({ theirs, ours }) => [theirs, ours]).filter(Boolean).length;
  const textOf = (lines: readonly CodeLine[]) =>
    `${sideBySide(rows, { ...layout, only: new Set(lines) })}\n   … ${all - lines.length} of ${all} lines left out`;
  const stretchOf = (side: Side, beside: readonly CodeLine[], most = Infinity) => {
    const code = rows.filter((row) => row[side]?.tokens.length).slice(0, MAX_ROWS);
    let best = { worth: 0, lines: [] as CodeLine[] };
    for (let from = 0, to = 1; to <= code.length;) {
      const stretch = code.slice(from, to);
      const lines = stretch.flatMap((row) => row[side] ?? []);
      const worth = stretch.reduce((sum, row) => sum + worthOf(row, side, layout), 0);
      const hasRoom = lines.length <= most && fits(textOf([...lines, ...beside]));
      if (hasRoom && worth > best.worth) best = { worth, lines };
      if (hasRoom || from === to) to++;
      else from++;
    }
    return best.lines;
  };
  // The bug is on their side, so that gets most of the room.
  const theirs = stretchOf('theirs', stretchOf('ours', [], MIN_OURS));
  return textOf([...theirs, ...stretchOf('ours', theirs)]);
}

type Side = 'theirs' | 'ours';

/** Scores a row. A line that a known mistake changes counts most, then conditions and results that differ. */
function worthOf(row: DiffRow, side: Side, { pointed }: SideBySideLayout): number {
  if (side === 'ours' && pointed?.includes(row.ours?.number ?? 0)) return 100;
  if (!row.differs) return 1;
  return row[side]?.tokens.some(({ text }) => /^(if|return|=>)$/.test(text)) ? 20 : 5;
}

/** So many lines of the solution are reserved before the attempt's lines take the remaining room. */
const MIN_OURS = 3;
/** Bounds the search in a huge step. */
const MAX_ROWS = 300;
