// Reads an assignment's folder into a job. Each file has a fixed place, and no folder is searched for one, so nothing
// that a student hands in can become a setting or a decision.
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { removeFile } from '../../../base/platform/files.js';
import { UserError } from '../../../base/user-error.js';
import {
  formatPath,
  typedPath,
  workingDirectory,
} from '../../../workspace/exercises/typed-path.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import { ZIP_NAMES } from '../feedback/return-address.ts';
import type { GradeOptions, GradingJob } from '../job.ts';
import { ASSIGNMENT_ID } from '../record/last-run.ts';
import { type GradeRecord, readRecord } from '../record/uploads.ts';
import { titleOfNewColumn } from '../reports/gradebook.ts';
import { liesIn } from '../reports/outputs.ts';
import { readRoster, type Roster } from '../roster/roster.ts';
import { REMARKS } from '../run-job.ts';
import { type AssignmentFile, parseAssignment } from './assignment-file.ts';
import { withComparison } from './changes.ts';
import { withGroups } from './groups.ts';
import type { MarksTable } from './marks-table.ts';
import { findOtherTables, type OtherTable } from './other-tables.ts';
import { keepMarksTable, openMarksTable } from './recorded-table.ts';
import { decisionsIn } from './table-decisions.ts';
import { exactText } from '../../../workspace/system/exact-text.ts';

export interface OpenAssignment {
  readonly paths: ReturnType<typeof pathsBeside>;
  readonly settings: AssignmentFile;
  readonly record: GradeRecord;
  readonly table: MarksTable;
  readonly otherTables: readonly OtherTable[];
  /** It has no outputs yet. */
  readonly job: GradingJob;
}

/** @throws UserError if a file is missing or wrong */
export function openAssignment(typed: string): OpenAssignment {
  const path = typedPath(typed, workingDirectory());
  const bytes = path && tryToGet(() => readFileSync(path));
  if (!path || !bytes)
    throw new UserError(
      exists(`${typed}.txt`)
        ? `${typed}.txt has .txt twice, though Windows may show only one.`
        : `There is no file ${typed}.`,
      'save assignment.txt with a line for each exercise, as docs/teaching/grading.md shows',
    );
  const paths = pathsBeside(exists(typed) ? typed : path);
  const settings = parseAssignment(paths.settings, exactText(bytes, paths.settings));
  if (!exists(paths.handIns) || liesIn(paths.settings, paths.handIns))
    throw new UserError(
      `${paths.handIns} has to be a folder with nothing but the students' files.`,
      'put the download there, and run this again',
    );
  const record = readRecord(paths.record);
  const formerIds = new Set(record.lastRun?.works.map(({ student }) => student));
  const list = exists(paths.list) ? { ...readRoster(paths.list), formerIds } : undefined;
  const roster = exists(paths.groups) ? withGroups(list, paths.groups) : list;
  const table = openMarksTable(paths.marks, record, paths.record);
  const { seed, cap } = settings;
  const only = settings.exercises.map(({ exercise }) => exercise.id);
  const otherTables = findOtherTables(table);
  const column = roster?.platform === 'Canvas' ? columnsFor(settings, roster)[0] : undefined;
  const participants =
    roster?.platform === 'Moodle' ? roster.students.flatMap(({ id }) => id || []) : undefined;
  const [hasList, hasGroups] = [roster !== undefined, roster?.teams !== undefined];
  const compared = { record, table, settings, column, participants, hasList, hasGroups };
  const job = {
    typed: [paths.handIns],
    options: { only, seed, cap },
    roster,
    gradebook: undefined,
    decisions: withComparison(decisionsIn(table, settings, { record, otherTables }), compared),
    uploads: record.marks,
    ...REMARKS,
  };
  return { paths, settings, record, table, otherTables, job };
}

/**
 * Removes the files of an earlier run that would go to the platform. If this run fails or is killed, they would
 * otherwise look current, although they lack the latest decisions.
 *
 * @throws UserError if one of them can't be removed
 */
export function removeEarlierUploads(typed: string): void {
  const path = typedPath(typed, workingDirectory());
  if (path === undefined || !exists(path)) return;
  const { upload, fullUpload, grades, feedback } = pathsBeside(exists(typed) ? typed : path);
  const zips = Object.values(ZIP_NAMES).map((name) => join(feedback, name));
  const files = [upload, fullUpload, grades, ...zips].filter(exists);
  for (const file of files) tryToGet(() => removeFile(resolve(workingDirectory(), file)));
  const left = files.find(exists);
  if (left)
    throw new UserError(
      `${left} is out of date, but can't be removed.`,
      "close it in your spreadsheet, check that its folder isn't read-only, and run this again",
    );
}

/** Copies the lecturer's decisions into the record, before anything can stop the run. */
export function keepDecisions(typed: string): void {
  const path = typedPath(typed, workingDirectory());
  if (path === undefined || !exists(path)) return;
  const { marks, record } = pathsBeside(exists(typed) ? typed : path);
  keepMarksTable(marks, record);
}

/** The columns in Canvas that the marks may go to. The whole title has to fit, since `Week 1` is also a part of `Week 10`. */
export function columnsFor(
  { column, exercises }: AssignmentFile,
  { titles }: Roster,
): readonly string[] {
  const wanted =
    column?.title ??
    titleOfNewColumn(
      exercises.map(({ exercise }) => exercise).toSorted((a, b) => a.id.localeCompare(b.id)),
    );
  const fitting = titles.filter(
    (title) =>
      ASSIGNMENT_ID.test(title) &&
      [title, title.replace(ASSIGNMENT_ID, '')].some(
        (it) => it.toLowerCase() === wanted.toLowerCase(),
      ),
  );
  return column || fitting.length > 0 ? fitting : [wanted];
}

function pathsBeside(settings: string) {
  const at = (...names: readonly string[]) => join(dirname(settings), ...names);
  return {
    settings,
    folder: at(),
    list: at('list.csv'),
    groups: at('groups.csv'),
    handIns: at('hand-ins'),
    marks: at('marks.csv'),
    parts: at('parts'),
    upload: at('results', 'upload.csv'),
    fullUpload: at('results', 'full-upload.csv'),
    grades: at('results', 'grades.csv'),
    feedback: at('results', 'feedback'),
    record: at('results', 'record.json'),
  };
}

/** Whether a command's arguments are assignments' files. @throws UserError if only some of them are */
export function namesAssignments(typed: readonly string[]): boolean {
  const files = typed.filter((name) => /assignment\.txt$/i.test(name));
  if (files.length === typed.length) return typed.length > 0;
  // Among the names that a shell makes of ../class/*, one may be a student's own assignment.txt.
  const file = files.find((each) => exists(pathsBeside(each).handIns));
  if (file === undefined) return false;
  throw new UserError(
    `'${typed.find((name) => !files.includes(name))}' is no assignment.txt. Hand-ins belong into its folder, and options need two dashes before them, as in -- --overwrite 101.`,
    `npm run grade ${formatPath(file)}`,
  );
}

/** If an assignment's folder was typed in place of its file, this says so. @throws UserError if the run would write marks */
export function pointToAssignment(typed: readonly string[], writesMarks: boolean): void {
  const file = typed
    .map((name) => join(basename(name) === 'hand-ins' ? dirname(name) : name, 'assignment.txt'))
    .find((each) => exists(each) && exists(pathsBeside(each).handIns));
  if (file === undefined) return;
  const sentence = `This run doesn't name ${file}, so it lacks that assignment's settings and your decisions.`;
  const next = `npm run grade ${formatPath(file)}`;
  if (writesMarks) throw new UserError(sentence, next);
  REMARKS.say(`${sentence} For marks that count: ${next}`);
}

/** @throws UserError for any other option, because a mark mustn't depend on the command line */
export function allowOptions(
  options: GradeOptions,
  allowed: readonly (keyof GradeOptions)[],
  typed: readonly string[],
): void {
  const other = Object.keys(options).find((name) => ![...allowed, 'from'].includes(name));
  if (other === undefined) return;
  const flag = other.replace(/[A-Z]/, '-$&').toLowerCase();
  throw new UserError(
    `--${flag} doesn't go with ${typed.length > 1 ? 'a total' : 'an assignment, whose folder has its settings and its results'}.`,
    `npm run grade ${typed.map(formatPath).join(' ')}`,
  );
}

function exists(file: string): boolean {
  return existsSync(resolve(workingDirectory(), file));
}
