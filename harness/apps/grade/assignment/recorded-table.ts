// Without its `marks.csv`, an assignment would get the uncorrected marks again. So the record keeps that table's cells,
// and they take its place if it has gone.
import { UserError } from '../../../base/user-error.js';
import { type GradeRecord, uploadSubjectOf } from '../record/uploads.ts';
import { type MarksTable, parseMarksTable, readMarksTable } from './marks-table.ts';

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
