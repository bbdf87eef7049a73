// Brings `grade`'s own cells in `marks.csv` up to date. New rows go to the end, and a new version takes the place of an
// empty row, so that the lines which a message names stay where they are.
import { numberOf } from '../../../workspace/exercises/catalog.ts';
import type { ClassGrades } from '../grade-class.ts';
import { hasMark, isThere } from '../judging/grade-checkout.ts';
import { testedPointsOf } from '../marks/scores.ts';
import { copyFiles } from '../questions/copies-to-mend.ts';
import type { QuestionRow } from '../questions/question-rows.ts';
import { readRecord, recordTable } from '../record/uploads.ts';
import { NOT_HANDED_IN } from '../roster/match-roster.ts';
import { REMARKS } from '../run-job.ts';
import {
  type MarksRow,
  type MarksTable,
  type MarksTitle,
  NO_LONGER_COUNTS,
  readMarksTable,
  writeMarksTable,
} from './marks-table.ts';
import { isSameCell, mayBeTypedOver } from './misplaced-numbers.ts';
import { describeRestored } from './recorded-table.ts';
import { BETWEEN_CANDIDATES } from './table-decisions.ts';
import { type CurrentVersion, isOwnerRow, keyedRows, listCurrentVersions } from './versions.ts';

type OwnCells = Partial<Record<MarksTitle, string>> & { readonly key: string };

/** Returns the place of the open questions, such as `line 5 of marks.csv`. @throws as `writeMarksTable` does */
export function updateMarksTable(
  table: MarksTable,
  graded: ClassGrades,
  delimiter: string,
  recordFile: string,
): string {
  const { file, titles } = table;
  const versions = listCurrentVersions(graded.found);
  const current = currentRows(file, versions, graded);
  const record = readRecord(recordFile);
  const byKey = new Map(versions.map((it) => [it.key, it]));
  const isTypedOver = (row: MarksRow) =>
    mayBeTypedOver(row, byKey.get(row.key), record) &&
    !isSameCell(row.tests, current.get(row.key)?.tests ?? '');
  const rows = keyedRows(table, versions).map((row) =>
    isTypedOver(row) ? { ...row, isFilled: true } : row,
  );
  const added = new Set(
    [...current.values()].filter(({ key }) => !rows.some((row) => row.key === key)),
  );
  const withCells = (own: OwnCells, cells: readonly string[] = []) =>
    Array.from(
      { length: Math.max(titles.length, cells.length) },
      (_, at) => own[titles[at] as MarksTitle] ?? cells[at] ?? '',
    );
  const lastFilled = rows.findLastIndex(({ isFilled }) => isFilled);
  const outdated: number[] = [];

  const kept = rows.flatMap((row, nth) => {
    const { key, person, exercise, cells } = row;
    // Only a repeated header has no key by now.
    if (key === '') return [cells];
    const now = current.get(key);
    if (now) {
      // A letter needs the candidates that it was chosen from.
      const offer =
        row.mark && !now.candidates ? { candidates: row.candidates, files: row.files } : {};
      const typed = isTypedOver(row) ? { tests: row.tests } : {};
      return [withCells({ ...now, ...offer, ...typed, person, exercise }, cells)];
    }
    const next = [...added].find((it) => it.key.split('-')[0] === key.split('-')[0]);
    if (!row.isFilled && next && added.delete(next)) return [withCells(next)];
    if (!row.isFilled && nth > lastFilled) return [];
    const isAnswered =
      isOwnerRow(row) && (graded.found.asked.has(key) || graded.comparison.accepted.includes(key));
    const hasLeft = !isOwnerRow(row) && !versions.some(({ workKey }) => key.startsWith(workKey));
    if (row.isFilled && !isAnswered) outdated.push(row.line);
    const question = isAnswered ? '' : hasLeft ? HAS_LEFT : NO_LONGER_COUNTS;
    return [withCells({ key, question, 'final mark': '' }, cells)];
  });
  const written = [...kept, ...[...added].map((own) => withCells(own))];
  writeMarksTable(table, written, delimiter);
  if (table.isFromRecord) REMARKS.say(describeRestored(file));
  const shown = [...rows, ...current.values()].flatMap(({ key }) => {
    const tests = current.get(key)?.tests ?? record.shown?.[key];
    return tests ? [[key, tests] as const] : [];
  });
  recordTable(recordFile, {
    shown: Object.fromEntries(shown),
    table: { delimiter, rows: [...table.head, ...written] },
  });
  if (outdated.length > 0)
    REMARKS.say(
      `What's in ${nameLines(outdated, file)} doesn't count, because it's about earlier versions, or about students or exercises that have left.`,
    );
  const lines = readMarksTable(file)
    .rows.filter(({ key }) => current.get(key)?.candidates)
    .map(({ line }) => line);
  return nameLines(lines, file);
}

const HAS_LEFT =
  "This student or exercise isn't in the assignment any more, so the row no longer counts.";

function nameLines(lines: readonly number[], file: string): string {
  return `${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')} of ${file}`;
}

/** By key: a row for each current version, and one for each hand-in whose owner is in doubt. */
function currentRows(
  file: string,
  versions: readonly CurrentVersion[],
  { grades, checkouts, rows: open }: ClassGrades,
): ReadonlyMap<string, OwnCells> {
  const offerOf = (question: QuestionRow | undefined) => ({
    candidates: question?.candidates.join(BETWEEN_CANDIDATES) ?? '',
    files: question ? copyFiles(file, question.key, question.files) : '',
  });
  const ofStudents = versions.map(({ person: { checkout, name }, exercise, key, filesKey }) => {
    const { exercises, questions = [] } = grades.find((each) => each.checkout === checkout)!;
    const grade = exercises.find(({ id }) => id === exercise.id)!;
    const texts = questions
      .filter(({ exercise: id = exercise.id, heading }) => id === exercise.id && !heading)
      .map(({ text }) => text);
    const timing = checkouts.find((each) => each.checkout === checkout)?.timingOf?.(exercise.id);
    const lateness = timing?.isLate ? 'late' : timing?.isUnclear ? 'unclear' : '';
    const final = exercises.some(hasMark) ? `${grade.points} of ${grade.of}` : '';
    return {
      person: name,
      exercise: numberOf(exercise),
      tests: isThere(grade) ? `${testedPointsOf(grade)}` : NOT_HANDED_IN,
      question: [...new Set(texts)].join(' ').replaceAll(/\s+/g, ' '),
      ...offerOf(open.find((question) => question.key === filesKey)),
      key,
      'sent late': hasMark(grade) ? lateness : '',
      'final mark': questions.length > 0 ? 'withheld' : final,
    };
  });
  const ofOwners = open
    .filter(({ exercise }) => exercise === '')
    .map((it) => ({
      person: it.people.join('; '),
      question: it.question,
      ...offerOf(it),
      key: it.key,
    }));
  return new Map([...ofStudents, ...ofOwners].map((row) => [row.key, row]));
}
