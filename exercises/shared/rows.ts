// Makes and changes the rows of schedules, for generated schedules and for the variants of a table.
import type { Row, Schedule } from '#harness';

export const times = <T>(length: number, make: (nth: number) => T) =>
  Array.from({ length }, (_, nth) => make(nth));

/** A row without cells. */
export const rowOf = (deed: string): Row => ({ deed, answers: new Map() });

/** Doubles a restart, because some code survives only its first one. */
export const restartingTwice = (row: Row) => (row.deed.endsWith('restarts') ? [row, row] : [row]);

/**
 * Renames the servers (`s1`, `s2`, …) in rows: each one's part goes to the server that's `places` columns to its right.
 */
export function rotated(rows: readonly Row[], columns: Schedule['columns'], places: number): Row[] {
  const standIn = (id: string) => columns[(columns.indexOf(id) + places) % columns.length] ?? id;
  return rows.map((row) => reworded(row, (words) => words.replaceAll(/\bs\d\b/g, standIn)));
}

/** Changes a row's words, its columns and its cells. */
export function reworded({ deed, answers }: Row, change: (words: string) => string): Row {
  const cells = [...answers].map(([id, cell]) => [change(id), change(cell)] as const);
  return { deed: change(deed), answers: new Map(cells) };
}
