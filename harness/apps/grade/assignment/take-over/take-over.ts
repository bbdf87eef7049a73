// Takes the decisions in a questions file or a quiz's folder (see stored-files.ts) into an assignment's own files, once.
// Everything is read before anything is written, and the stored files are never changed.
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UserError } from '../../../../base/user-error.js';
import { matchExercises, numberOf } from '../../../../workspace/exercises/catalog.ts';
import { workingDirectory } from '../../../../workspace/exercises/typed-path.ts';
import { save } from '../../../../workspace/system/save.ts';
import { PAPER_FILES, readPrintedPapers } from '../../quiz/printed.ts';
import { writeMemoryFile } from '../../record/json-file.ts';
import { readRecord } from '../../record/uploads.ts';
import { realPathOf } from '../../reports/outputs.ts';
import { parseAssignment } from '../assignment-file.ts';
import type { OpenAssignment } from '../folder.ts';
import { type MarksTable, type MarksTitle, writeMarksTable } from '../marks-table.ts';
import {
  findStoredFiles,
  missingFileError,
  readCompanions,
  readStoredQuiz,
  readTakenOver,
  type StoredAssignment,
  TAKEN_OVER,
} from './stored-files.ts';
import { readStoredTable, type StoredTable } from './stored-table.ts';
import { type TakenRow, takeOverRows } from './take-over-rows.ts';
import { exactText } from '../../../../workspace/system/exact-text.ts';

/** Returns whether there was anything to take over. @throws UserError if a stored file is damaged or missing */
export async function takeOverStoredFiles(
  assignment: OpenAssignment,
  delimiter: string,
): Promise<boolean> {
  const { paths, table, job } = assignment;
  const found = findStoredFiles(paths.folder);
  if (found.length === 0) return false;
  const { tables, companions, entries, otherQuizzes } = readStored(assignment, found);
  const { rows, copies, leftOut } = await takeOverRows(assignment, tables, companions);
  const settings = withStoredSettings(assignment, entries, tables, leftOut);
  const ids = job.options.only?.toSorted().join();
  const uploads = companions
    .flatMap((it) => it.uploads)
    .filter(
      ({ parts }) =>
        parts
          .map(({ id }) => id)
          .toSorted()
          .join() === ids,
    );
  const papers = tables.flatMap((it) => findPapers(it, paths.folder, leftOut));
  for (const quiz of otherQuizzes)
    leftOut.push(`The quiz in ${quiz} isn't taken over, because it's about another exercise.`);
  for (const { file, notes } of tables)
    for (const title of notes) leftOut.push(`The column '${title}' of ${file} isn't taken over.`);

  writeMarksTable(table, withRows(table, rows), delimiter);
  for (const { folder, file } of copies) copyTo(join(folder, file.way.at(-1)!), file.read()!);
  for (const [from, to] of papers) copyTo(to, readFileSync(pathOf(from)));
  save(realPathOf(paths.settings), settings, 'atomic');
  // The record tells `--overwrite` which marks on the platform are ours.
  const record = readRecord(paths.record);
  writeMemoryFile(paths.record, { ...record, marks: [...uploads, ...record.marks] });
  const before = readTakenOver(paths.folder);
  writeMemoryFile(join(paths.folder, TAKEN_OVER), {
    files: [...before.files, ...found],
    leftOut: [...before.leftOut, ...leftOut],
  });
  job.say(
    `Your decisions from ${found.join(' and ')} are now in ${paths.marks} and ${basename(paths.settings)}, so make any further changes there.`,
  );
  job.list(leftOut);
  return true;
}

/** The tables and the settings that concern this assignment. One questions file may have served a whole course. */
function readStored(
  { paths: { folder }, settings, job }: OpenAssignment,
  found: readonly string[],
) {
  if (found.includes('quiz.json'))
    throw new UserError(
      `${join(folder, 'quiz.json')} needs a folder of its own, because a quiz has a marks.csv too.`,
      `move the quiz's files into ${join(folder, 'quiz')}, and run this again`,
    );
  const isCounted = (id = '') => job.options.only?.includes(id) === true;
  const questions = found.filter((it) => it.endsWith('.csv')).map((it) => join(folder, it));
  const companions = questions.map(readCompanions);
  const fitting = companions
    .flatMap(({ assignments }) => assignments)
    .filter(({ only }) => only.length === 0 || only.some(isCounted));
  // An assignment and its resit have the same exercises, but not the same column.
  const sameColumn = fitting.filter(
    ({ assignment }) => assignment && assignment === settings.column?.title,
  );
  const entries = sameColumn.length > 0 ? sameColumn : fitting;
  const scores = companions
    .flatMap(({ quizzes }) => quizzes)
    .flatMap(({ exercise, file }) => (isCounted(exercise) ? file : []));
  const isResit = entries.length > 0 && entries.every((it) => it.scores);
  const named = [
    ...entries.flatMap(({ corrections }) => corrections),
    ...(isResit ? entries.flatMap((it) => it.scores ?? []) : scores),
  ].map((file) => join(folder, file));
  const allQuizzes = found
    .filter((it) => it.endsWith('.json'))
    .map((it) => join(folder, dirname(it)));
  const quizzes = allQuizzes.filter((it) => isCounted(readStoredQuiz(it)?.exercise));
  const files = [
    ...new Set([...questions, ...named, ...quizzes.map((it) => join(it, 'marks.csv'))]),
  ];
  const missing = files.find((file) => !existsSync(pathOf(file)));
  if (missing) throw missingFileError(missing);
  // A quiz that was made without a questions file is the only one to know the seed.
  const seeds = quizzes.map((it) => ({ ...readStoredQuiz(it), only: [], corrections: [] }));
  return {
    tables: files.map(readStoredTable),
    companions,
    entries: entries.length > 0 ? entries : seeds,
    otherQuizzes: allQuizzes.filter((it) => !quizzes.includes(it)),
  };
}

/** The text of `assignment.txt`, with the settings that it lacks. Whatever it says itself stays. */
function withStoredSettings(
  { paths, settings, job }: OpenAssignment,
  entries: readonly StoredAssignment[],
  tables: readonly StoredTable[],
  leftOut: string[],
): string {
  const lines = exactText(readFileSync(pathOf(paths.settings)), paths.settings)
    .trimEnd()
    .split('\n');
  const mayAdd = (stored: readonly string[], own: string | undefined, isPossible = true) => {
    const all = [...new Set(stored)];
    if (own === undefined && all.length === 1 && isPossible) return all[0];
    for (const setting of all.filter((it) => it !== own))
      leftOut.push(`The setting '${setting}' isn't taken over, so check ${paths.settings}.`);
    return undefined;
  };
  for (const [name, stored, own] of [
    ['seed', 'seed', settings.seed],
    ['cap', 'cap', settings.cap],
    ['column', 'assignment', settings.column?.title],
  ] as const) {
    const format = (value: unknown) => (value === undefined ? [] : [`${name}=${value}`]);
    const line = mayAdd(
      entries.flatMap((it) => format(it[stored])),
      format(own)[0],
      name !== 'column' || job.roster?.platform === 'Canvas',
    );
    if (line) lines.push(line);
  }
  const formatScale = (name: string, of: number, share: number) =>
    `score=${name} of=${of} share=${share}%`;
  for (const { exercise, scale: own } of settings.exercises) {
    const scales = tables
      .filter((it) => it.exercises.some((name) => name && matchExercises(name, [exercise])[0]))
      .flatMap(({ scale }) => (scale ? formatScale(scale.name, scale.of, scale.share) : []));
    const added = mayAdd(scales, own && formatScale(own.name ?? 'quiz', own.of, own.weight));
    const at = lines.findIndex((line) => Number.parseInt(line) === Number(numberOf(exercise)));
    if (added) lines[at] = lines[at]!.replace(/\s*(#.*)?$/, ` ${added} $1`).trimEnd();
  }
  const text = `${lines.join('\n')}\n`;
  parseAssignment(paths.settings, text);
  return text;
}

/** Where the sheets and the key of a table's quiz are, and where the assignment looks for them. */
function findPapers({ file, scale, exercises }: StoredTable, folder: string, leftOut: string[]) {
  const from = dirname(file);
  if (scale?.name !== 'quiz' || readPrintedPapers(from).size === 0) return [];
  const to = join(folder, `quiz-${numberOf({ id: exercises[0] ?? '' })}`);
  if (from !== to && readPrintedPapers(to).size > 0)
    leftOut.push(`The sheets in ${from} aren't taken over, because ${to} has others.`);
  return Object.values(PAPER_FILES).map((name) => [join(from, name), join(to, name)] as const);
}

/** The table's cells with these decisions. One that contradicts a cell gets a row of its own, so that `grade` asks. */
function withRows({ titles, rows }: MarksTable, taken: readonly TakenRow[]): readonly string[][] {
  const all = rows.map(({ cells }) => [...cells]);
  for (const row of taken) {
    const fits = (cells: readonly string[]) =>
      (['key', 'mark', 'score', 'comment'] as const).every((title) => {
        const cell = cells[titles.indexOf(title)];
        return cell === row[title] || (title !== 'key' && !(cell && row[title]));
      });
    if (!all.some(fits)) all.push(titles.map((title) => (title === 'key' ? row.key : '')));
    const cells = all.find(fits)!;
    for (const [at, title] of titles.entries()) cells[at] ||= row[title as MarksTitle] ?? '';
  }
  return all;
}

/** A file that's already there stays as it is. */
function copyTo(file: string, content: Buffer): void {
  if (!existsSync(pathOf(file))) save(pathOf(file), content);
}

function pathOf(file: string): string {
  return resolve(workingDirectory(), file);
}
