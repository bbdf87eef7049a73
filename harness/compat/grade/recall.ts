// Before a run: finds the assignment that it's about, and fills in the options that were left out.
import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { readRecord } from '../../apps/grade/record/uploads.ts';
import { selectGradedExercises } from '../../apps/grade/syllabus.ts';
import { isSamePath } from '../../base/platform/real-path.js';
import { UserError } from '../../base/user-error.js';
import { exercises, numberOf } from '../../workspace/exercises/catalog.ts';
import { formatPath, typedPath, workingDirectory } from '../../workspace/exercises/typed-path.ts';
import { visible } from '../../workspace/terminal/visible.ts';
import type { ReleasedOptions } from './options.ts';
import {
  type AssignmentSettings,
  type ClassSettings,
  memoryFilesOf,
  readClassSettings,
  type RememberedQuiz,
} from './settings.ts';

export interface RecalledAssignment {
  /** The file of settings, and what it holds. */
  readonly file: string;
  readonly settings: ClassSettings;
  /** The ids of the run's exercises. Empty for those that count without `--only`. */
  readonly only: readonly string[];
  /** The remembered assignment that this run grades again. */
  readonly known: AssignmentSettings | undefined;
  /** All remembered assignments that this run takes settings from. */
  readonly related: readonly AssignmentSettings[];
  /** Whether it takes settings, and all of them were saved for other hand-ins. */
  readonly isFromOtherFolder: boolean;
  /** Set for a resit: the tables of scores of the other sittings, which it doesn't take. */
  readonly otherScores: readonly RememberedQuiz[] | undefined;
  /** The given options, and the remembered ones that were left out. */
  readonly options: ReleasedOptions;
  /** What the instructor has to know about that. */
  readonly sentences: readonly string[];
}

/** @throws UserError if the settings are damaged, name a file that's gone, or don't say which of them apply */
export function recallAssignment(
  questions: string,
  typed: readonly string[],
  given: ReleasedOptions,
): RecalledAssignment {
  const file = memoryFilesOf(questions).settings;
  const settings = readClassSettings(file);
  const only = given.only
    ? selectGradedExercises(given.only).map(({ id }) => id)
    : chooseExercises(file, settings.assignments, typed, given);
  const { known, related } = findEntries(settings.assignments, only, typed, given);
  const lenders = known && !known.borrows ? [known] : related.filter((it) => it !== known);
  const rule = (option: 'seed' | 'cap') =>
    given[option] === undefined
      ? (known?.[option] ?? agreedValue(file, lenders, option))
      : undefined;
  const own = known?.corrections ?? [];
  const columns = known ? [known] : related.filter((it) => hasExercises(it, only));
  const quizzes = settings.quizzes.filter(({ exercise }) => coversExercises(only, [exercise]));
  const isLeftOut = (path: string) => !given.corrections?.some((it) => leadsTo(it, path));
  const counting = quizzes.filter(({ counts }) => counts);
  const isResit = known
    ? known.scores !== undefined
    : related.length > 0 && related.every((it) => !hasFolder(it, typed) && differsFrom(it, given));
  const tables = new Set([
    // A file that an entry doesn't list was named after its last run, so that file wins.
    ...related.flatMap(({ corrections }) => corrections).filter((path) => !own.includes(path)),
    ...own,
    ...(isResit ? (known?.scores ?? []) : counting.map((quiz) => quiz.file)),
  ]);
  const recalled = {
    only: given.only || only.length === 0 ? undefined : only,
    seed: rule('seed'),
    cap: rule('cap'),
    assignment:
      given.gradebook && given.assignment === undefined
        ? agreedValue(file, columns, 'assignment')
        : undefined,
    corrections: [...tables].filter(isLeftOut).map((path) => locateTable(file, path)),
  };
  const corrections = [...(given.corrections ?? []), ...recalled.corrections];
  const used = formatSettings(recalled);
  const reminders = quizzes
    .filter((quiz) => !given.quiz && !quiz.counts && isLeftOut(quiz.file) && existsSync(quiz.file))
    .map(
      (quiz) =>
        `The quiz about ${numberOf({ id: quiz.exercise })} doesn't count yet. When it has its scores, add --corrections ${formatPath(quiz.file)}.`,
    );
  const wasGraded = readRecord(memoryFilesOf(questions).uploads).marks.some(({ parts }) =>
    parts.some(({ id }) => coversExercises(only, [id])),
  );
  if (wasGraded && related.length === 0)
    reminders.push(
      `These exercises were graded before, but ${file} has lost their settings. Check that this run isn't missing a quiz, a correction, a cap or a seed.`,
    );
  return {
    file,
    settings,
    only,
    known,
    related,
    isFromOtherFolder:
      used !== '' && related.length > 0 && !related.some((it) => hasFolder(it, typed)),
    otherScores: isResit ? counting : undefined,
    options: { ...recalled, ...given, corrections },
    sentences: [...(used ? [`Remembered in ${file}: ${used}`] : []), ...reminders],
  };
}

function findEntries(
  all: readonly AssignmentSettings[],
  only: readonly string[],
  typed: readonly string[],
  given: ReleasedOptions,
): Pick<RecalledAssignment, 'known' | 'related'> {
  // A week and its resit have the same exercises, so an entry gives way to one for this folder, or else for this column.
  const rankOf = (it: AssignmentSettings) =>
    2 * Number(hasFolder(it, typed)) +
    Number(given.assignment !== undefined && it.assignment === given.assignment);
  // An exercise keeps its rules if it's graded alone, or along with those of other weeks.
  const overlapping = all
    .filter((it) => overlap(it.only, only))
    .filter(
      (it) => !all.some((other) => hasExercises(other, it.only) && rankOf(other) > rankOf(it)),
    );
  // An entry that borrows still has rules of its own for the exercises that no other entry has.
  const isOwn = (id: string) =>
    coversExercises(only, [id]) &&
    !overlapping.some((it) => !it.borrows && coversExercises(it.only, [id]));
  const lenders = overlapping.filter((it) => !it.borrows || it.only.some(isOwn));
  const same = overlapping.filter((it) => hasExercises(it, only));
  const [known] = same;
  if (known === undefined) return { known, related: lenders };
  const isAnother = same.length > 1 || (!hasFolder(known, typed) && differsFrom(known, given));
  const parts = lenders.filter(
    (it) => known.borrows || (coversExercises(only, it.only) && hasFolder(it, typed)),
  );
  return { known: isAnother ? undefined : known, related: [...new Set([...same, ...parts])] };
}

function hasFolder({ handIns }: AssignmentSettings, typed: readonly string[]): boolean {
  return handIns.some((path) => typed.some((each) => leadsTo(each, path)));
}

export function hasExercises(entry: AssignmentSettings, only: readonly string[]): boolean {
  return coversExercises(entry.only, only) && coversExercises(only, entry.only);
}

function differsFrom(entry: AssignmentSettings, given: ReleasedOptions): boolean {
  return (['seed', 'cap', 'assignment'] as const).some(
    (name) => given[name] !== undefined && given[name] !== entry[name],
  );
}

/** The exercises for a run without `--only`: those of the only assignment, or of the only one with these hand-ins. */
function chooseExercises(
  file: string,
  assignments: readonly AssignmentSettings[],
  typed: readonly string[],
  given: ReleasedOptions,
): readonly string[] {
  const withHandIns = assignments
    .filter((it) => hasFolder(it, typed))
    // One week's folder doesn't mean the total of several.
    .filter(({ borrows, handIns }) => !borrows || handIns.length <= typed.length);
  const candidates = withHandIns.length > 0 ? withHandIns : assignments;
  if (candidates.length > 1)
    throw new UserError(
      `${file} has several assignments that these hand-ins could be for.`,
      `run this again with ${candidates.map(({ only }) => formatSettings({ only }) || '--only and all of your exercises').join(', or with ')}`,
    );
  const { only = [], seed, assignment } = candidates[0] ?? {};
  const differs = (given.seed ?? seed) !== seed || (given.assignment ?? assignment) !== assignment;
  if (only.length > 0 && withHandIns.length === 0 && differs)
    throw new UserError(
      `This could be a new assignment, because the one in ${file} has another folder and other options.`,
      `run this again with --only and the new exercises, or with ${formatSettings({ only })}`,
    );
  const unknown = only.find((id) => !exercises().some((exercise) => exercise.id === id));
  if (unknown === undefined) return only;
  throw new UserError(
    visible(`${file} names the exercise ${unknown}, which this checkout doesn't have.`),
    'mend that file, or grade in the checkout that has the exercise',
  );
}

function agreedValue<Name extends 'seed' | 'cap' | 'assignment'>(
  file: string,
  assignments: readonly AssignmentSettings[],
  option: Name,
): AssignmentSettings[Name] | undefined {
  const values = [...new Set(assignments.map((each) => each[option]))];
  if (values.length <= 1) return values[0];
  throw new UserError(
    `In ${file}, these exercises belong to assignments with different ${option === 'assignment' ? 'column' : option}s (${values.map((value) => value ?? 'none').join(', ')}).`,
    `grade one assignment at a time, or give --${option}`,
  );
}

/** A remembered table's path, as the instructor would type it. */
function locateTable(file: string, path: string): string {
  if (existsSync(path)) return relative(workingDirectory(), path);
  throw new UserError(
    visible(`${formatPath(path)} counts for these marks, but isn't there any more.`),
    `put it back, or change or delete its entry in ${file}`,
  );
}

/** Settings as the options that give them, such as `--only 00 01 --seed 4711`. */
export function formatSettings({
  only = [],
  seed,
  cap,
  assignment,
  corrections = [],
}: ReleasedOptions): string {
  return [
    only.length > 0 && `--only ${only.map((id) => numberOf({ id })).join(' ')}`,
    seed !== undefined && `--seed ${seed}`,
    cap !== undefined && `--cap ${cap}`,
    assignment !== undefined && `--assignment "${assignment}"`,
    ...corrections.toReversed().map((file) => `--corrections ${formatPath(file)}`),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Whether one list of exercises has all of another's. An empty list stands for every exercise. */
export function coversExercises(whole: readonly string[], part: readonly string[]): boolean {
  return whole.length === 0 || (part.length > 0 && part.every((id) => whole.includes(id)));
}

function overlap(one: readonly string[], other: readonly string[]): boolean {
  return one.length === 0 || one.some((id) => coversExercises(other, [id]));
}

export function resolveTypedPath(typed: string): string {
  return typedPath(typed, workingDirectory()) ?? resolve(workingDirectory(), typed);
}

function leadsTo(typed: string, path: string): boolean {
  return isSamePath(resolveTypedPath(typed), path);
}
