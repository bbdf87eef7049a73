// An example only shows what TrueTime says, and not the true time. So it's played for the earliest and the latest time
// that it can be, and for some in between.
// A row's `deed` is its text, and its `answers` are its cells by store, such as `100 to 108`.
import { type Row, type Schedule, VALUES } from '#harness';
import { rowOf } from '../../shared/rows.ts';
import { clockIn, uncertaintyIn } from './verbs.ts';

/**
 * How far the first store's clock may be ahead, as a share of its uncertainty. If it is, a wait that's too short does
 * harm, so that comes first.
 */
const AHEAD_SHARES = [1, -1, 0, 0.25, -0.25, 0.75];
/** How much later one variant is played. The time 115 becomes 10,000, so timestamps get another digit on the way. */
const LATER_MS = 9_885;

/** Ends each variant, because only a reply shows the timestamp of a write. */
const LAST_ROW = rowOf('all get their replies');

/** Variants with only the requests that are drawn, for an attempt that can't read yet. */
export function asDrawn({ rows }: Schedule): readonly (readonly Row[])[] {
  return AHEAD_SHARES.map((share, nth) => [
    rowOf(`x, y and z have the values of set ${nth % VALUES.length}`),
    ...clockRows(rows, Math.trunc(share * uncertaintyIn(rows))),
    ...rows,
    LAST_ROW,
  ]);
}

/** Variants that end with a read of the oldest version. One more comes seconds later, in stores that are already in use. */
export function withExtraReads(table: Schedule): readonly (readonly Row[])[] {
  const { rows } = table;
  const aheadMs = uncertaintyIn(rows);
  const inUse = [
    ...clockRows(rows, aheadMs),
    rowOf(`the stores are in use at ${trueStartMs(rows, aheadMs) + LATER_MS}`),
    ...rows.map(postponed),
    LAST_ROW,
  ];
  return [...asDrawn(table), inUse].map((each) =>
    each.toSpliced(-1, 0, rowOf('carol reads the oldest version')),
  );
}

/** The true time of a table's first row, if the first store's clock is so far ahead. */
function trueStartMs([first]: readonly Row[], aheadMs: number): number {
  const [cell = ''] = first?.answers.values() ?? [];
  return clockIn(cell) - aheadMs;
}

/** Rows that set all clocks so that they fit a table's first row. */
function clockRows(rows: readonly Row[], aheadMs: number): readonly Row[] {
  return [...(rows[0]?.answers ?? [])].map(([store, cell]) =>
    rowOf(`${store}'s clock starts ${clockIn(cell) - trueStartMs(rows, aheadMs)} ms ahead`),
  );
}

/** Adds `LATER_MS` to a row's cells, and to the time that it reads, if that's above 0. */
function postponed({ deed, answers }: Row): Row {
  const later = (ms: string) => `${Number(ms) + LATER_MS}`;
  const cells = [...answers].map(
    ([store, cell]) => [store, cell.replaceAll(/\d+/g, later)] as const,
  );
  return { deed: deed.replace(/(?<=reads )[1-9]\d*/, later), answers: new Map(cells) };
}
