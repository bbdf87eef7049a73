// After a run: keeps its options for the next run of that assignment, and says what's new about them.
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ScoreSheet } from '../../apps/grade/marks/decisions.ts';
import { REMARKS } from '../../apps/grade/run-job.ts';
import { isSamePath } from '../../base/platform/real-path.js';
import type { ReleasedOptions } from './options.ts';
import { isAmongPages } from './outputs.ts';
import { QUIZ_FILES, type QuizSettings } from './quiz-settings.ts';
import {
  coversExercises,
  formatSettings,
  hasExercises,
  type RecalledAssignment,
  resolveTypedPath,
} from './recall.ts';
import { type AssignmentSettings, type RememberedQuiz, writeClassSettings } from './settings.ts';

/** The tables of scores that counted in a run, and the quiz that it made. */
interface RunQuizzes {
  readonly scores: readonly ScoreSheet[];
  readonly quiz: QuizSettings | undefined;
}

export function rememberAssignment(
  typed: readonly string[],
  given: ReleasedOptions,
  recalled: RecalledAssignment,
  graded: RunQuizzes,
): void {
  const { file, settings, known, options } = recalled;
  if (isAmongPages(dirname(file), options)) {
    REMARKS.say(
      `Students get the pages in ${options.feedback}, so this run's options aren't saved there. Move the questions file to another folder.`,
    );
    return;
  }
  // A resit's scores stay in its own entry, so that the first sitting doesn't take them either.
  const quizzes = recalled.otherScores
    ? settings.quizzes
    : updateQuizzes(options, settings.quizzes, graded);
  const current = isTrial(recalled) ? undefined : settingsOf(typed, given, recalled, graded);
  const assignments = current
    ? [...settings.assignments.filter((each) => each !== known), current]
    : settings.assignments;
  writeClassSettings(file, { assignments, quizzes });

  const before = known ? describeAssignment(known, settings.quizzes) : '';
  const after = current && describeAssignment(current, quizzes);
  if (after === undefined) REMARKS.say(`This run doesn't change the assignments in ${file}.`);
  else if (after !== before)
    REMARKS.list([
      `Saved in ${file}: ${after}`,
      ...(before ? [`Until now it was: ${before}`] : []),
    ]);
}

/** Whether the run only makes a quiz for an assignment, or looks at some of its exercises, and writes no marks. */
function isTrial({ options, settings, only, known }: RecalledAssignment): boolean {
  if (options.gradebook || options.csv) return false;
  if (known) return options.quiz !== undefined;
  return settings.assignments.some(
    (each) => coversExercises(each.only, only) && !hasExercises(each, only),
  );
}

function settingsOf(
  typed: readonly string[],
  given: ReleasedOptions,
  { only, known, related, options, otherScores }: RecalledAssignment,
  { scores }: RunQuizzes,
): AssignmentSettings {
  const corrections = (options.corrections ?? []).filter(
    (file) => !scores.some((it) => it.file === file),
  );
  const borrows = known
    ? known.borrows
    : related.length > 0 && !related.some((it) => hasExercises(it, only));
  // A copy of what was borrowed would go stale. Only beside its own files does an entry list the others, for their order.
  const own = borrows ? { ...known, ...given } : options;
  return {
    only,
    borrows: borrows || undefined,
    // A folder of late hand-ins may serve every week, so it mustn't come to stand for this assignment.
    handIns: known?.handIns.some(existsSync) ? known.handIns : typed.map(resolveTypedPath),
    seed: own.seed,
    cap: own.cap,
    assignment: options.assignment ?? known?.assignment,
    corrections: own.corrections?.length ? corrections.map(resolveTypedPath) : [],
    scores: otherScores && scores.map(({ file }) => resolveTypedPath(file)),
  };
}

function updateQuizzes(
  options: ReleasedOptions,
  earlier: readonly RememberedQuiz[],
  { scores, quiz: printed }: RunQuizzes,
): readonly RememberedQuiz[] {
  const counted = scores.flatMap(({ file, exercises }) =>
    exercises.map((exercise) => ({ exercise, file: resolveTypedPath(file), counts: true })),
  );
  const all = [...counted, ...earlier];
  if (printed && options.quiz) {
    const file = resolveTypedPath(join(options.quiz, QUIZ_FILES.marks));
    all.push({ exercise: printed.exercise, file, counts: false });
  }
  return all.filter(
    (quiz) =>
      quiz ===
      all.find(({ exercise, file }) => exercise === quiz.exercise && isSamePath(file, quiz.file)),
  );
}

function describeAssignment(
  settings: AssignmentSettings,
  quizzes: readonly RememberedQuiz[],
): string {
  const scores = quizzes
    .filter(({ exercise, counts }) => counts && coversExercises(settings.only, [exercise]))
    .map(({ file }) => file);
  return formatSettings({
    ...settings,
    corrections: [...settings.corrections, ...new Set((settings.scores ?? scores).toSorted())],
  });
}
