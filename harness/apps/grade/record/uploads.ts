// A record of what each uploaded mark was made of, so that a later run can say why it gives another one, and
// doesn't upload it twice. It also has a copy of `marks.csv`, which only counts if that file has gone.
import * as v from 'valibot';
import { type ExerciseGrade, type Graded, isThere } from '../judging/grade-checkout.ts';
import { codePointsOf, nameOfScore, testedPointsOf } from '../marks/scores.ts';
import { readMemoryFile, writeMemoryFile } from './json-file.ts';
import { LastRun } from './last-run.ts';
import { FiniteNumber, FilledText, readonlyList } from '../../../teaching/attempt/parse-json.ts';

/** All that decides what one exercise adds to a mark. */
export type UploadedPart = v.InferOutput<typeof UploadedPart>;
const UploadedPart = v.strictObject({
  id: FilledText,
  digest: v.optional(FilledText),
  seed: v.optional(FiniteNumber),
  /** What the tests gave. Undefined without a hand-in. */
  tested: v.optional(FiniteNumber),
  of: FiniteNumber,
  corrected: v.optional(FiniteNumber),
  penalty: v.optional(FiniteNumber),
  capped: v.optional(FiniteNumber),
  scoreName: v.optional(FilledText),
  /** `45 of 90` or `excused`. */
  score: v.optional(FilledText),
  scoreWeight: v.optional(FiniteNumber),
  weight: FiniteNumber,
});

export type UploadedMark = v.InferOutput<typeof UploadedMark>;
const UploadedMark = v.strictObject({
  /** Whether it was written to the upload or to the table of grades. */
  output: v.picklist(['gradebook', 'csv']),
  /** The id on the class list, or else the name. */
  student: FilledText,
  mark: FiniteNumber,
  of: FiniteNumber,
  parts: readonlyList(UploadedPart),
});

/** A mark that `upload.csv` or `full-upload.csv` had. */
export type SentMark = v.InferOutput<typeof SentMark>;
const SentMark = v.strictObject({
  student: FilledText,
  mark: FiniteNumber,
  /** The mark that the class list had for this student, if any. A list that still has it doesn't show the import. */
  replaced: v.optional(FiniteNumber),
  /** Only Canvas has columns. Moodle gives a student another id in each assignment instead. */
  column: v.optional(FilledText),
});

export type GradeRecord = v.InferOutput<typeof GradeRecord>;
const GradeRecord = v.strictObject({
  /** Oldest first. */
  marks: readonlyList(UploadedMark),
  /** Only an assignment's folder has this, and not one that 0.14.0 graded last. */
  lastRun: v.optional(LastRun),
  /** By a row's key, what `grade` last had for its cell `tests` in marks.csv. That shows what was typed over it. */
  shown: v.optional(v.record(v.string(), FilledText)),
  /** The cells of marks.csv as `grade` last read or wrote them. A record of 0.16.0 has neither this nor `uploads`. */
  table: v.optional(
    v.strictObject({
      delimiter: v.pipe(v.string(), v.length(1)),
      rows: readonlyList(readonlyList(v.string())),
    }),
  ),
  /** Oldest first. */
  uploads: v.optional(readonlyList(SentMark)),
});

export function toUploadedMark(
  output: UploadedMark['output'],
  grade: Graded,
  mark = grade.points,
  of = grade.of,
): UploadedMark {
  return { output, student: grade.id || grade.name, mark, of, parts: grade.exercises.map(partOf) };
}

function partOf(grade: ExerciseGrade): UploadedPart {
  const { id, digest, seed, of, changed, quiz, weight = 1 } = grade;
  const points = codePointsOf(grade);
  return {
    id,
    digest,
    seed,
    tested: isThere(grade) ? testedPointsOf(grade) : undefined,
    of,
    ...(changed && { [changed.how]: points }),
    penalty: grade.penalty?.points,
    scoreName: quiz && nameOfScore(quiz),
    score: typeof quiz?.score === 'number' ? `${quiz.score} of ${quiz.of}` : quiz?.score,
    scoreWeight: quiz?.weight,
    weight,
  };
}

/** @throws UserError if it's damaged */
export function readRecord(file: string): GradeRecord {
  const next =
    "restore that file, or delete it, although the next run then can't tell what has changed";
  return readMemoryFile(file, GradeRecord, next) ?? { marks: [] };
}

export function recordLastRun(file: string, lastRun: LastRun): void {
  writeMemoryFile(file, { ...readRecord(file), lastRun });
}

export function recordTable(file: string, cells: Pick<GradeRecord, 'shown' | 'table'>): void {
  writeMemoryFile(file, { ...readRecord(file), ...cells });
}

/** A student's other marks stay in the record, because we can't know which upload the instructor imports. */
export function recordUploads(
  file: string,
  marks: readonly UploadedMark[],
  uploads: readonly SentMark[] | undefined,
): void {
  const keyOf = (each: UploadedMark) => `${uploadSubjectOf(each)} ${each.mark}`;
  const renewed = new Set(marks.map(keyOf));
  const record = readRecord(file);
  const kept = record.marks.filter((each) => !renewed.has(keyOf(each)));
  writeMemoryFile(file, {
    ...record,
    marks: [...kept, ...marks],
    uploads: uploads ?? record.uploads,
  });
}

/** The same text for all marks of one student for one assignment. */
export function uploadSubjectOf({ output, student, parts }: UploadedMark): string {
  return [output, student, ...parts.map(({ id }) => id)].join(' ');
}
