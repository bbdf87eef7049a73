// Nothing tells `grade` whether an upload was imported, except a class list that shows its marks. If the list doesn't,
// uploading them again could undo what was changed on the platform since, and dropping them could lose them. This file
// finds the marks that are in that doubt. They stay out of `upload.csv`, and go into `full-upload.csv`.
import { isSameColumn } from './last-run.ts';
import type { GradeRecord, SentMark } from './uploads.ts';

export interface ComparedUpload {
  /** By student, the marks of earlier uploads that the class list doesn't show, oldest first. */
  readonly unseen: ReadonlyMap<string, readonly SentMark[]>;
  /** What the record has to keep, once this upload is written. */
  readonly history: readonly SentMark[];
}

/** @param marks what the run would upload if the class list were known to be up to date */
export function compareWithHistory(
  record: GradeRecord,
  marks: readonly SentMark[],
): ComparedUpload {
  // A record of 0.16.0 has no `uploads`, and its next run has to give the upload that 0.16.0 would have given.
  const unseen = marks.flatMap((now) =>
    (record.uploads ?? []).filter(
      (sent) => isSameCell(sent, now) && [undefined, sent.replaced].includes(now.replaced),
    ),
  );
  const isRepeated = (sent: SentMark) =>
    marks.some(
      (now) => isSameCell(sent, now) && sent.mark === now.mark && sent.replaced === now.replaced,
    );
  const earlier = record.uploads ?? recoverHistory(record);
  return {
    unseen: Map.groupBy(unseen, ({ student }) => student),
    history: [...earlier.filter((sent) => !isRepeated(sent)), ...marks],
  };
}

function isSameCell(one: SentMark, other: SentMark): boolean {
  return one.student === other.student && isSameColumn(one.column, other.column);
}

/** Each student's last uploaded mark, which is all that a record of 0.16.0 knows of its uploads. */
function recoverHistory({ marks, lastRun }: GradeRecord): readonly SentMark[] {
  const uploaded = marks.filter(({ output }) => output === 'gradebook');
  return [...new Map(uploaded.map(({ student, mark }) => [student, mark]))].map(
    ([student, mark]) => ({ student, mark, column: lastRun?.column }),
  );
}
