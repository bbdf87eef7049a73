// Each table of the test file is played in two variants, and has to come out the same.
import type { Row, Schedule } from '#harness';

/** Turns a table's entry 6 into entry 100. */
const EXTRA_ENTRIES = 94;

/** A table as it's drawn, and with indexes around 100. That catches numbers that are compared as text. */
export function variants({ rows }: Schedule): readonly (readonly Row[])[] {
  return [rows, withMore(rows, EXTRA_ENTRIES)];
}

/** Adds so many entries to a table's first row `writes`. */
function withMore(rows: readonly Row[], more: number): readonly Row[] {
  const first = rows.findIndex(({ deed }) => deed.includes('writes'));
  const { deed, answers } = rows[first]!;
  return rows.with(first, { deed: deed.replace(/\d+$/, (n) => `${Number(n) + more}`), answers });
}
