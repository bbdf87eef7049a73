// Turns the command lines of 0.13.0 and earlier into the job that an assignment's folder gives, and keeps writing their
// files. README.md has the rules.
import { join, resolve } from 'node:path';
import { Option } from 'commander';
import {
  areResults,
  GRADE_HELP,
  type GradeOptions,
  type GradingJob,
  isAutograder,
  separatorFor,
} from '../../apps/grade/job.ts';
import type { Graded } from '../../apps/grade/judging/grade-checkout.ts';
import type { Decisions, ScoreSheet } from '../../apps/grade/marks/decisions.ts';
import { parseFileName, parsePercentage } from '../../apps/grade/option-values.ts';
import { jobFromOptions } from '../../apps/grade/quick-look.ts';
import { readRecord } from '../../apps/grade/record/uploads.ts';
import {
  gradebookFor,
  type GradebookOptions,
  studentCalled,
} from '../../apps/grade/reports/gradebook.ts';
import { NOT_DOWNLOADED, NOT_HANDED_IN } from '../../apps/grade/roster/match-roster.ts';
import type { Roster } from '../../apps/grade/roster/roster.ts';
import { REMARKS, runGradingJob } from '../../apps/grade/run-job.ts';
import { UserError } from '../../base/user-error.js';
import { plural } from '../../engine/text/plural.ts';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { workingDirectory } from '../../workspace/exercises/typed-path.ts';
import { save } from '../../workspace/system/save.ts';
import { askForResitScores, checkRecalled } from './check-recalled.ts';
import { CorrectedVersions } from './corrected-versions.ts';
import { choiceKey, type MarkSheet, readMarkSheet } from './mark-sheet.ts';
import type { ReleasedOptions } from './options.ts';
import { checkReleasedOutputs, isAmongPages } from './outputs.ts';
import { readAnswers, readQuestions, writeQuestions } from './question-sheet.ts';
import { openQuizFolder, writeQuizFolder } from './quiz-folder.ts';
import { QUIZ_FILES, type QuizSettings } from './quiz-settings.ts';
import { recallAssignment, type RecalledAssignment } from './recall.ts';
import { rememberAssignment } from './remember.ts';
import { memoryFilesOf } from './settings.ts';
import { readTables } from './tables.ts';

export const RELEASED_OPTIONS: readonly Option[] = [
  new Option('--gradebook <file>').argParser(parseFileName),
  new Option('--assignment <title>'),
  new Option('--questions <file>').argParser(parseFileName),
  new Option('--corrections <file>').argParser((file, before: readonly string[] = []) => [
    parseFileName(file),
    ...before,
  ]),
  new Option('--quiz <folder>').argParser(parseFileName),
  new Option('--quiz-weight <percent>').argParser(parsePercentage),
].map((option) => option.hideHelp());

/** Returns whether everything could be graded. @throws UserError if a file is wrong, or the options don't go together */
export function gradeAsReleased(
  typed: readonly string[],
  given: ReleasedOptions,
): Promise<boolean> {
  const recalled = recall(typed, given);
  const options = recalled?.options ?? given;
  const { questions, quiz: quizFolder } = options;
  REMARKS.list(recalled?.sentences ?? []);
  const plain = jobOf(typed, options);
  const sheets = sheetsOf(options);
  const versions = new CorrectedVersions(questions, plain.uploads);
  let scores: readonly ScoreSheet[] = [];
  let quiz: QuizSettings | undefined;

  const decisions: Decisions = {
    tables: sheets.map(({ file }) => file),
    keepsQuestions: Boolean(questions),
    answers: readAnswers(sheets),
    keyOf: choiceKey,
    read(found) {
      if (recalled) checkRecalled(recalled, given, found, plain.uploads);
      const decided = readTables(sheets, found, questions, versions);
      ({ scores } = decided);
      if (quizFolder) quiz = openQuizFolder(options, found.counted[0]!);
      if (!areResults(typed))
        for (const sentence of warnOfQuizSeeds(sheets, options, found.counted)) plain.say(sentence);
      // Nobody should wait ten minutes to hear that one of these can't be written.
      for (const file of [questions, quizFolder && join(quizFolder, QUIZ_FILES.key)])
        if (file) save(resolve(workingDirectory(), file), '', 'a');
      const aboutResit = recalled ? askForResitScores(recalled, found, scores) : [];
      return { ...decided, doubts: [...decided.doubts, ...aboutResit] };
    },
  };
  const job = { ...plain, decisions };
  return runGradingJob(job, {
    writeTable({ rows }) {
      if (!questions || !recalled) return undefined;
      writeQuestions(questions, rows, separatorFor(options));
      rememberAssignment(typed, given, recalled, { scores, quiz });
      if (job.uploadRecord) versions.save();
      return `${plural(rows.length, 'row')} of ${questions}`;
    },
    writeQuizzes: async (graded) => !quizFolder || writeQuizFolder(job, graded, quizFolder, quiz),
  });
}

/** What's remembered beside the questions file, if the run has one. */
function recall(typed: readonly string[], given: ReleasedOptions): RecalledAssignment | undefined {
  if (!given.questions) return undefined;
  if (areResults(typed) || typed.length === 0 || given.part)
    throw new UserError(
      '--questions needs all the hand-ins.',
      'npm run grade ../class -- --questions ../questions.csv',
    );
  // Settings that lie among the hand-ins are refused before they're read.
  checkReleasedOutputs(typed, given);
  return recallAssignment(given.questions, typed, given);
}

/** The job without its decisions. */
function jobOf(typed: readonly string[], options: ReleasedOptions): GradingJob {
  if (options.quiz && (areResults(typed) || options.part || options.only?.length !== 1))
    throw new UserError(
      '--quiz needs all the hand-ins, and one exercise.',
      'npm run grade ../class -- --only 05 --quiz ../quiz',
    );
  if (options.quizWeight !== undefined && !options.quiz)
    throw new UserError(
      "--quiz-weight belongs to --quiz, which keeps the weight in the quiz's folder.",
      "change the weight in that folder's quiz.json, and run this again without --quiz-weight",
    );
  if (options.semicolons && !options.csv && !options.questions && !options.quiz)
    throw new UserError('--semicolons belongs to --csv, --questions or --quiz.', GRADE_HELP);
  checkReleasedOutputs(typed, options);
  const job = jobFromOptions(typed, options);
  const { roster } = job;
  const gradebook = options.gradebook ? gradebookFor(roster, options) : undefined;
  if (options.overwrite && !gradebook)
    throw new UserError('--overwrite belongs to --gradebook.', GRADE_HELP);
  if (options.assignment !== undefined && !(gradebook && roster?.platform === 'Canvas'))
    throw new UserError("--assignment belongs to --gradebook, with Canvas's list.", GRADE_HELP);
  const record = options.questions && memoryFilesOf(options.questions).uploads;
  return {
    ...job,
    gradebook,
    uploads: record ? readRecord(record).marks : [],
    uploadRecord: record && !isAmongPages(record, options) ? record : undefined,
    isBystander: (person) => roster !== undefined && isBystander(person, roster, options),
  };
}

/** The files with the instructor's marks and answers. @throws UserError if a report has no place for them */
function sheetsOf(options: ReleasedOptions): readonly MarkSheet[] {
  const { corrections, questions } = options;
  if ((corrections ?? questions) && isAutograder(options))
    throw new UserError("An autograder's report has no place for corrections.", GRADE_HELP);
  const answered = questions ? readQuestions(questions) : undefined;
  return [corrections?.map(readMarkSheet) ?? [], answered ?? []].flat();
}

/**
 * Whether a regrade leaves this student alone. A regrade names its students with --overwrite, but it may reuse a file
 * with corrections for others, whose hand-ins it lacks.
 */
export function isBystander(
  { id, trouble }: Graded,
  roster: Roster,
  { overwrite = [] }: GradebookOptions,
): boolean {
  const isAbsent = trouble === NOT_HANDED_IN || trouble === NOT_DOWNLOADED;
  if (!isAbsent || overwrite === true || overwrite.length === 0) return false;
  return overwrite.every((typed) => studentCalled(typed, roster).id !== id);
}

/** A sentence for each quiz whose seed suggests that its exercise was graded with another one than this run's. */
function warnOfQuizSeeds(
  sheets: readonly MarkSheet[],
  options: GradeOptions,
  counted: readonly Exercise[],
): readonly string[] {
  return sheets.flatMap(({ file, quiz }) => {
    if (quiz?.seed === undefined || quiz.seed === options.seed) return [];
    if (!counted.some(({ id }) => id === quiz.exercise)) return [];
    return `The quiz of ${file} was made with --seed ${quiz.seed}, but this run judges with ${options.seed ?? 'the public seed'}. Unless you mean that, run this again with the quiz's seed.`;
  });
}
