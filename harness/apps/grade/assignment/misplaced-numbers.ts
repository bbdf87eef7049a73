// Finds numbers in `marks.csv` that were probably meant as marks, but stand under `comment` or were typed over `tests`.
import { type DoubtedDecision, pointsIn } from '../marks/decisions.ts';
import type { GradeRecord } from '../record/uploads.ts';
import { NOT_HANDED_IN } from '../roster/match-roster.ts';
import { isNumber, type MarksRow } from './marks-table.ts';
import type { CurrentVersion } from './versions.ts';

/** The doubts about one version, until it has a mark of the lecturer's. `rows` are all rows of the table. */
export function doubtMisplacedNumbers(
  file: string,
  rows: readonly MarksRow[],
  version: CurrentVersion,
  record: GradeRecord,
): readonly DoubtedDecision[] {
  const own = rows.filter(({ key }) => key === version.key);
  if (own.some(({ mark }) => mark)) return [];
  const about = { checkout: version.person.checkout, id: version.exercise.id };
  const describe = (row: MarksRow, title: 'tests' | 'comment') =>
    `In ${file}, line ${row.line} has ${row[title]} under '${title}', where it doesn't count. Move it to 'mark', 'penalty' or 'score', or empty that cell.`;
  const typed = rows.filter(
    (row) => row.key.startsWith(version.workKey) && mayBeTypedOver(row, version, record),
  );
  return [
    ...own
      .filter(({ comment }) => isNumber(comment))
      .map((row) => ({ ...about, text: describe(row, 'comment') })),
    ...typed.map((row) => ({
      ...about,
      text: describe(row, 'tests'),
      unlessTested: own.includes(row) ? pointsIn(row.tests, 100) : undefined,
    })),
  ];
}

/** Whether a row's `tests` isn't what an earlier run is known to have written. It may still be what the tests give now. */
export function mayBeTypedOver(
  { key, tests, mark }: MarksRow,
  version: CurrentVersion | undefined,
  { shown = {}, marks }: GradeRecord,
): boolean {
  if (tests === '' || tests === NOT_HANDED_IN) return false;
  if (shown[key] !== undefined) return !isSameCell(tests, shown[key]);
  // A record of 0.14.0 only has the marks that weren't withheld. A letter changes what the tests give.
  if (version?.key !== key || mark) return false;
  return !marks
    .filter(({ student }) => student === (version.person.id || version.person.name))
    .flatMap(({ parts }) => parts)
    .some(({ id, tested }) => id === version.exercise.id && isSameCell(tests, `${tested}`));
}

/** A spreadsheet may save 72.5 as `72,50`. */
export function isSameCell(one: string, other: string): boolean {
  return (
    (pointsIn(one, 100) ?? one.toLowerCase()) === (pointsIn(other, 100) ?? other.toLowerCase())
  );
}
