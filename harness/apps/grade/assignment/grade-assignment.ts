// `npm run grade ../week-1/assignment.txt`: grades one assignment, and writes its table, its results and its quizzes.
import { randomBytes } from 'node:crypto';
import { join, resolve } from 'node:path';
import { removeFile } from '../../../base/platform/files.js';
import { UserError } from '../../../base/user-error.js';
import { numberOf } from '../../../workspace/exercises/catalog.ts';
import { filesAt } from '../../../workspace/exercises/check-files.ts';
import { formatPath, workingDirectory } from '../../../workspace/exercises/typed-path.ts';
import { type ClassGrades, gradeClass } from '../grade-class.ts';
import { findHandIns } from '../hand-ins/hand-ins.ts';
import type { GradingQuestion } from '../hand-ins/left-out.ts';
import type { GradeOptions, GradingJob } from '../job.ts';
import { isThere } from '../judging/grade-checkout.ts';
import type { ClassPart } from '../parts.ts';
import { writeQuiz } from '../quiz/quiz.ts';
import { ASSIGNMENT_ID } from '../record/last-run.ts';
import { recordLastRun } from '../record/uploads.ts';
import { gradebookFor } from '../reports/gradebook.ts';
import { sourcesIn } from '../reports/write-grades.ts';
import { describeRoster } from '../roster/roster.ts';
import { REMARKS, runGradingJob } from '../run-job.ts';
import { lineError } from '../sheet.ts';
import { formatAttemptTime } from './deadline.ts';
import {
  allowOptions,
  columnsFor,
  keepDecisions,
  openAssignment,
  type OpenAssignment,
  removeEarlierUploads,
} from './folder.ts';
import { describeRestored, restoreMarksTable } from './recorded-table.ts';
import { saveVerdicts, useSavedVerdicts } from './saved-verdicts.ts';
import { takeOverStoredFiles } from './take-over/take-over.ts';
import { updateMarksTable } from './update-table.ts';

/** Returns whether every mark is settled. @throws UserError if one of the folder's files is wrong */
export async function gradeAssignment(typed: string, given: GradeOptions): Promise<boolean> {
  if (!given.part) {
    removeEarlierUploads(typed);
    keepDecisions(typed);
  }
  allowOptions(given, given.part ? ['part'] : ['overwrite', 'json', 'semicolons', 'showPrivate'], [
    typed,
  ]);
  const opened = given.part ? openAssignment(typed) : openWithTable(typed);
  const delimiter = given.semicolons ? ';' : (opened.table.delimiter ?? ',');
  const assignment = (await takeOverStoredFiles(opened, delimiter))
    ? openAssignment(typed)
    : opened;
  const { paths, table } = assignment;
  REMARKS.say(describeSettings(assignment));
  if (given.part) return judgePart(assignment, given.part);
  const job = withOutputs(assignment, { ...given, semicolons: delimiter === ';' });
  useSavedVerdicts(assignment);
  return runGradingJob(job, {
    writeTable(graded) {
      const openRows = updateMarksTable(table, graded, delimiter, paths.record);
      for (const sentence of remarksOnLateness(assignment, graded)) job.say(sentence);
      // A copy whose decisions are all in marks.csv may still be the newer one, with a cell that was emptied.
      for (const { file } of assignment.otherTables)
        job.say(`${file} is ignored, because only ${table.file} counts.`);
      if (graded.comparison.lastRun) recordLastRun(paths.record, graded.comparison.lastRun);
      // An earlier run's page would otherwise stay for somebody whose hand-in has gone.
      const pages = filesAt(resolve(workingDirectory(), paths.feedback));
      for (const page of pages.filter((file) => file.endsWith('.html'))) removeFile(page);
      return openRows;
    },
    writeQuizzes: (graded) => writeQuizzes(assignment, graded),
  });
}

/** A table that has gone comes back at once, because the run may refuse one of its cells, which then has to be mended. */
function openWithTable(typed: string): OpenAssignment {
  const opened = openAssignment(typed);
  const { table, record, otherTables } = opened;
  // Beside a new marks.csv, a workbook that was saved in its place would look older, and nobody would ask about it.
  if (!table.isFromRecord || otherTables.some(({ mayBeNewer }) => mayBeNewer)) return opened;
  restoreMarksTable(table.file, record);
  REMARKS.say(describeRestored(table.file));
  return openAssignment(typed);
}

async function judgePart(assignment: OpenAssignment, part: ClassPart): Promise<boolean> {
  const job = { ...assignment.job, options: { ...assignment.job.options, part } };
  await gradeClass(job, await findHandIns(job));
  job.say(
    `The verdicts are in ${await saveVerdicts(assignment, part)}. Copy all parts into one such folder, and run this there without --part.`,
  );
  return true;
}

function describeSettings({ settings, paths, job: { roster } }: OpenAssignment): string {
  const { exercises, seed, cap } = settings;
  const numbers = exercises.map(({ exercise }) => numberOf(exercise)).join(', ');
  const rules = `${seed === undefined ? 'the public' : 'your'} seed${cap === undefined ? '' : ` and a cap of ${cap}%`}`;
  const people = roster
    ? describeRoster(roster)
    : `There's no ${paths.list}, so students are known by their files' names.`;
  return `This assignment counts ${numbers}, with ${rules}. ${people}`;
}

/** Says what the lines about late work do, and what they can't know. */
function remarksOnLateness(
  { settings: { deadline, latePenalty }, paths }: OpenAssignment,
  { checkouts }: ClassGrades,
): readonly string[] {
  const isTimed = checkouts.some((it) => it.isTimed);
  return [
    deadline !== undefined &&
      (isTimed
        ? `Attempts after ${formatAttemptTime(deadline)} are late.`
        : `The deadline in ${paths.settings} has no effect, because only Blackboard's download says when an attempt was sent.`),
    latePenalty !== undefined &&
      `Each exercise that's marked 'late' in ${paths.marks} loses ${latePenalty.endsWith('%') ? `${latePenalty} of its maximum` : `${latePenalty} points`}, unless its row has a 'penalty'. If your platform has a late policy, turn that off, or students lose points twice.`,
  ].filter((it) => it !== false);
}

function withOutputs(assignment: OpenAssignment, given: GradeOptions): GradingJob {
  const { job, paths, record } = assignment;
  const hasUpload = job.roster?.platform === 'Canvas' || job.roster?.platform === 'Moodle';
  if (given.overwrite && !hasUpload)
    throw new UserError(
      `--overwrite needs Canvas's or Moodle's export in ${paths.list}.`,
      `npm run grade ${formatPath(paths.settings)}`,
    );
  if (!hasUpload)
    job.say(
      `Without a list from Canvas or Moodle there's no upload, so take the marks from ${paths.grades}.`,
    );
  const options = {
    ...given,
    ...job.options,
    assignment: findColumn(assignment),
    gradebook: hasUpload ? paths.upload : undefined,
    fullGradebook: paths.fullUpload,
    csv: paths.grades,
    feedback: paths.feedback,
  };
  const gradebook = job.roster && hasUpload ? gradebookFor(job.roster, options, record) : undefined;
  return {
    ...job,
    options,
    gradebook,
    uploadRecord: paths.record,
  };
}

/** @throws UserError unless exactly one title fits */
function findColumn({ settings, paths, job: { roster } }: OpenAssignment): string | undefined {
  const { column } = settings;
  if (column === undefined) return undefined;
  const wrong = (why: string) => lineError(paths.settings, column.line, why);
  if (roster?.platform !== 'Canvas')
    throw wrong(`a column needs Canvas's gradebook in ${paths.list}`);
  const all = roster.titles.filter((title) => ASSIGNMENT_ID.test(title));
  const [title, another] = columnsFor(settings, roster);
  if (title !== undefined && another === undefined) return title;
  throw wrong(
    `'${column.title}' has to be exactly one assignment in ${paths.list}, which has ${all.join(', ') || 'none'}`,
  );
}

/** Makes the sheets for those who still need a score, once it's settled which of their files counts. */
async function writeQuizzes(
  { job, settings, paths }: OpenAssignment,
  graded: ClassGrades,
): Promise<boolean> {
  let isComplete = true;
  for (const { exercise, scale } of settings.exercises) {
    const isAboutFile = ({
      exercise: id = exercise.id,
      isAboutQuiz,
      isAboutDecisions,
    }: GradingQuestion) => id === exercise.id && !isAboutQuiz && !isAboutDecisions;
    const waiting = graded.grades
      .filter(({ exercises }) =>
        exercises.some(
          (it) => it.id === exercise.id && isThere(it) && it.quiz?.score === undefined,
        ),
      )
      .filter(({ questions }) => !questions?.some(isAboutFile));
    // Only a paper quiz has a scale without a name.
    if (scale === undefined || scale.name !== undefined || waiting.length === 0) continue;
    const hasAllSheets = await writeQuiz(job, waiting, sourcesIn(job, graded), {
      folder: join(paths.folder, `quiz-${numberOf(exercise)}`),
      exercise,
      // Printed sheets are kept as they are, so their secret needn't be.
      secret: randomBytes(16).toString('hex'),
      marks: paths.marks,
    });
    isComplete &&= hasAllSheets;
  }
  return isComplete;
}
