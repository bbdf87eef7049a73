// Without its `marks.csv`, an assignment would get the uncorrected marks again. So the record keeps that table's cells,
// and they take its place if it has gone.
import { isDeepStrictEqual } from 'node:util';
import { UserError } from '../../../base/user-error.js';
import { spreadsheet } from '../../../workspace/system/csv.ts';
import { save } from '../../../workspace/system/save.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { type GradeRecord, readRecord, recordTable, uploadSubjectOf } from '../record/uploads.ts';
import { realPathOf } from '../reports/outputs.ts';
import { readSheet } from '../sheet.ts';
import { type MarksTable, parseMarksTable, readMarksTable } from './marks-table.ts';

/** Copies the table into the record. One that can't be read leaves the last copy there, and is refused when it's opened. */
export function keepMarksTable(file: string, recordFile: string): void {
  const sheet = tryToGet(() => readSheet(file));
  if (!sheet || !tryToGet(() => parseMarksTable(file, sheet.rows, sheet.delimiter))) return;
  const table = { delimiter: sheet.delimiter, rows: sheet.rows.map(({ cells }) => cells) };
  if (!isDeepStrictEqual(table, readRecord(recordFile).table)) recordTable(recordFile, { table });
}

/** Writes the record's copy in the place of a table that has gone. */
export function restoreMarksTable(file: string, { table }: GradeRecord): void {
  if (table) save(realPathOf(file), spreadsheet(table.rows, table.delimiter), 'atomic');
}

export function describeRestored(file: string): string {
  return `${file} had gone, so it's back with your decisions as grade last read them. To undo one, empty its cell.`;
}

/** @throws UserError as `readMarksTable` does, or if the file has gone with decisions that the record has no copy of */
export function openMarksTable(file: string, record: GradeRecord, recordFile: string): MarksTable {
  const table = readMarksTable(file);
  if (table.delimiter !== undefined) return table;
  if (record.table) {
    const rows = record.table.rows.map((cells, nth) => ({ line: nth + 1, cells }));
    return { ...parseMarksTable(file, rows, record.table.delimiter), isFromRecord: true };
  }
  // A record of 0.16.0 only shows that there were decisions.
  const latest = new Map(record.marks.map((each) => [uploadSubjectOf(each), each]));
  const hadDecisions = [...latest.values()]
    .flatMap(({ parts }) => parts)
    .some(({ corrected, penalty, score }) => (corrected ?? penalty ?? score) !== undefined);
  if (!hadDecisions) return table;
  throw new UserError(
    `${file} has gone, so the marks would lose your corrections, penalties and scores.`,
    `put that file back, or delete ${recordFile} to begin without them, and run this again`,
  );
}
