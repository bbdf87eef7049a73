// A record of what each uploaded mark was made of, so that a later run can say why it gives another one. No mark is
// ever taken from this record.
import { type ExerciseGrade, type Graded, isThere } from '../judging/grade-checkout.ts';
import { codePointsOf, nameOfScore, testedPointsOf } from '../marks/scores.ts';
import {
  absentOr,
  hasShape,
  isFilledText,
  type JsonShape,
  readMemoryFile,
  writeMemoryFile,
} from './json-file.ts';
import { LAST_RUN_SHAPE, type LastRun } from './last-run.ts';

export interface GradeRecord {
  /** Oldest first. */
  readonly marks: readonly UploadedMark[];
  /** Only an assignment's folder has this, and not one that 0.14.0 graded last. */
  readonly lastRun?: LastRun | undefined;
  /** By a row's key, what `grade` last had for its cell `tests` in marks.csv. That shows what was typed over it. */
  readonly shown?: Readonly<Record<string, string>> | undefined;
}

export interface UploadedMark {
  /** Whether it was written to the upload or to the table of grades. */
  readonly output: 'gradebook' | 'csv';
  /** The id on the class list, or else the name. */
  readonly student: string;
  readonly mark: number;
  readonly of: number;
  readonly parts: readonly UploadedPart[];
}

/** All that decides what one exercise adds to a mark. */
export interface UploadedPart {
  readonly id: string;
  readonly digest?: string | undefined;
  readonly seed?: number | undefined;
  /** What the tests gave. Undefined without a hand-in. */
  readonly tested?: number | undefined;
  readonly of: number;
  readonly corrected?: number | undefined;
  readonly penalty?: number | undefined;
  readonly capped?: number | undefined;
  readonly scoreName?: string | undefined;
  /** `45 of 90` or `excused`. */
  readonly score?: string | undefined;
  readonly scoreWeight?: number | undefined;
  readonly weight: number;
}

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
  return readMemoryFile<GradeRecord>(file, SHAPE, next) ?? { marks: [] };
}

export function recordLastRun(file: string, lastRun: LastRun): void {
  writeMemoryFile(file, { ...readRecord(file), lastRun });
}

export function recordShown(file: string, shown: GradeRecord['shown']): void {
  writeMemoryFile(file, { ...readRecord(file), shown });
}

/** A student's other marks stay in the record, because we can't know which upload the instructor imports. */
export function recordUploads(file: string, marks: readonly UploadedMark[]): void {
  const keyOf = (each: UploadedMark) => `${uploadSubjectOf(each)} ${each.mark}`;
  const renewed = new Set(marks.map(keyOf));
  const record = readRecord(file);
  const kept = record.marks.filter((each) => !renewed.has(keyOf(each)));
  writeMemoryFile(file, { ...record, marks: [...kept, ...marks] });
}

/** The same text for all marks of one student for one assignment. */
export function uploadSubjectOf({ output, student, parts }: UploadedMark): string {
  return [output, student, ...parts.map(({ id }) => id)].join(' ');
}

const SHAPE: JsonShape = {
  shown: absentOr((cells) => cells instanceof Object && Object.values(cells).every(isFilledText)),
  lastRun: absentOr(hasShape(LAST_RUN_SHAPE)),
  marks: {
    output: isFilledText,
    student: isFilledText,
    mark: Number.isFinite,
    of: Number.isFinite,
    parts: {
      id: isFilledText,
      digest: absentOr(isFilledText),
      seed: absentOr(Number.isFinite),
      tested: absentOr(Number.isFinite),
      of: Number.isFinite,
      corrected: absentOr(Number.isFinite),
      penalty: absentOr(Number.isFinite),
      capped: absentOr(Number.isFinite),
      scoreName: absentOr(isFilledText),
      score: absentOr(isFilledText),
      scoreWeight: absentOr(Number.isFinite),
      weight: Number.isFinite,
    },
  },
};
