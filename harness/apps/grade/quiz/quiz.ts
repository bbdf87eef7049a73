// Writes the folder of a paper quiz: a sheet for each student, and the key.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { removeFile } from '../../../base/platform/files.js';
import { escape } from '../../../engine/text/escape.ts';
import { plural } from '../../../engine/text/plural.ts';
import { giveEachOtherAway } from '../../../teaching/quiz/pairing.ts';
import { QUESTIONS_PER_QUIZ, type Quiz } from '../../../teaching/quiz/quiz.ts';
import { type Exercise, numberOf, SOLUTIONS } from '../../../workspace/exercises/catalog.ts';
import { lastHandOut } from '../../../workspace/exercises/last-hand-out.ts';
import { workingDirectory } from '../../../workspace/exercises/typed-path.ts';
import { unwrap } from '../../../workspace/runner/load-result.ts';
import { makeQuiz } from '../../../workspace/runner/make-quiz.ts';
import { readForWorker } from '../../../workspace/runner/read-for-worker.ts';
import { mapOnAllCores } from '../../../workspace/system/all-cores.ts';
import { save } from '../../../workspace/system/save.ts';
import { tryToGet } from '../../../workspace/system/try-to-get.ts';
import type { GradingJob } from '../job.ts';
import { couldNotRun, type ExerciseGrade, type Graded } from '../judging/grade-checkout.ts';
import { keyPage, renderQuizKey } from './key.ts';
import { PAPER_FILES, readPrintedPapers } from './printed.ts';
import { type Paper, renderQuizSheet, sheetsPage } from './sheets.ts';

export interface QuizFolder {
  /** As it was typed. */
  readonly folder: string;
  readonly exercise: Exercise;
  /** Chooses the questions. Without it, students could make their own sheet and its key at home. */
  readonly secret: string;
  /** The table in which the instructor enters the scores. */
  readonly marks: string;
}

/**
 * Makes a quiz for each of these people who has no sheet about their file yet. All of them have handed in the exercise.
 *
 * @param sources Where each checkout's attempts are, by its `checkout`. Undefined stands for this one.
 * @returns whether all of them have a sheet
 */
export async function writeQuiz(
  { options: { seed }, say, list }: GradingJob,
  all: readonly Graded[],
  sources: ReadonlyMap<string, string | undefined>,
  { folder: typed, exercise, secret, marks }: QuizFolder,
): Promise<boolean> {
  const people = all.map((each) => ({
    ...each,
    exercises: each.exercises.filter(({ id }) => id === exercise.id),
  }));
  const printed = readPrintedPapers(typed);
  const headingFor = ({ name }: Graded) => escape(name).trim();
  const mayListOurs = lastHandOut() === undefined;
  // Sheets are printed as a whole, so one from before the hand-out would still give the solution away.
  const withdrawn = [...printed].filter(([, { isOurs }]) => isOurs && !mayListOurs);
  for (const [heading] of withdrawn) printed.delete(heading);
  const hasSheet = (person: Graded) => printed.has(headingFor(person));
  const handInOf = ({ checkout }: Graded) => hashHandIn(exercise, sources.get(checkout));
  const changed = people.filter((person) => {
    const before = printed.get(headingFor(person))?.handIn;
    return before !== undefined && before !== handInOf(person);
  });
  const waiting = people.filter((person) => !hasSheet(person) || changed.includes(person));
  const results = await mapOnAllCores('Making quiz', waiting, async (person) => ({
    person,
    ...(await paperFor(person, exercise, sources.get(person.checkout), {
      seed,
      secret,
      mayListOurs,
    })),
  }));

  for (const { person, paper } of results) {
    if (paper === undefined) continue;
    const handIn = handInOf(person);
    const [sheet, key] = [renderQuizSheet(exercise, paper), renderQuizKey(paper, handIn)];
    // New sheets go to the end, where they're easy to print on their own.
    printed.delete(headingFor(person));
    printed.set(headingFor(person), { sheet, key, handIn, isOurs: paper.whyOurs !== undefined });
  }
  const papers = results.flatMap(({ paper }) => paper ?? []);
  const reasons = results.flatMap(({ person: { name }, paper, why }) => {
    if (why === undefined) return [];
    if (paper) return `${name} gets questions about our solution: ${why}.`;
    const ours = mayListOurs ? 'gives none either' : 'is secret';
    return `${name} gets no sheet: ${why}, and our solution ${ours}.`;
  });
  const pathOf = (file: string) => resolve(workingDirectory(), typed, file);
  // A student may have sat the sheet that's replaced.
  const earlierKey =
    changed.length + withdrawn.length > 0 && keepEarlierKey(pathOf(PAPER_FILES.key));
  if (withdrawn.length > 0)
    say(
      `Since your hand-out keeps the solution secret, ${plural(withdrawn.length, 'earlier sheet')} that listed it won't be printed again. The answers are still in ${earlierKey}.`,
    );
  const sayWhatToEnter = () => {
    if (!people.every(hasSheet))
      say(
        `For a student without a sheet, enter 0, excused, or the score of an oral exam in ${marks}.`,
      );
  };
  if (printed.size === 0) {
    for (const file of Object.values(PAPER_FILES)) removeFile(pathOf(file));
    say(`No hand-in gives a quiz about ${numberOf(exercise)}. Exercises 02, 05 and 06 work best.`);
    list(reasons);
    sayWhatToEnter();
    return false;
  }
  const allSheets = [...printed.values()].map(({ sheet }) => sheet);
  const allKeys = [...printed.values()].map(({ key }) => key);
  save(pathOf(PAPER_FILES.sheets), sheetsPage(exercise, allSheets), 'atomic');
  save(pathOf(PAPER_FILES.key), keyPage(exercise, allKeys), 'atomic');
  const sheets = join(typed, PAPER_FILES.sheets);
  say(
    `Print ${sheets} on one side of the paper: it has the quiz for ${plural(printed.size, 'student')}.${aboutKept(printed.size, papers)} Keep the folder's other files to yourself. Enter the scores in ${marks}.`,
  );
  const replaced = results
    .filter(({ person, paper }) => paper && changed.includes(person))
    .map(
      ({ person }) =>
        `${person.name} has changed their file, and gets a new sheet and key. Their old one is in ${earlierKey}.`,
    );
  const overlaps = papers
    .filter(hasOverlap)
    .map(
      ({ name }) =>
        `${name}'s code gives so few questions that one table hints at another's answer.`,
    );
  list([...replaced, ...overlaps, ...reasons]);
  sayWhatToEnter();
  return people.every(hasSheet);
}

/** Copies the key to a free name beside it, and returns that name. */
function keepEarlierKey(path: string): string {
  const pathOf = (nth: number) => join(dirname(path), `earlier-key-${nth}.html`);
  let nth = 1;
  while (existsSync(pathOf(nth))) nth++;
  save(pathOf(nth), readFileSync(path));
  return basename(pathOf(nth));
}

function hasOverlap({ quiz: { questions } }: Paper): boolean {
  return questions.some((a, nth) => questions.slice(nth + 1).some((b) => giveEachOtherAway(a, b)));
}

/** Says which sheets still have to be printed, unless all of them are new. */
function aboutKept(total: number, added: readonly Paper[]): string {
  if (added.length === total) return '';
  if (added.length === 0) return ' All sheets and keys are the same as before.';
  return ` Only its last pages are new, for ${added.map(({ name }) => name).join(', ')}.`;
}

function hashHandIn(exercise: Exercise, from: string | undefined): string {
  const code = tryToGet(() => unwrap(readForWorker(exercise, from).source)) ?? '';
  return createHash('sha256').update(code.replaceAll('\r', '')).digest('hex');
}

/** A paper about somebody's own code. If that gives none, `why` says what was wrong, and it may be about our solution. */
async function paperFor(
  { name, exercises }: Graded,
  exercise: Exercise,
  from: string | undefined,
  { seed, secret, mayListOurs }: { seed: number | undefined; secret: string; mayListOurs: boolean },
): Promise<{ readonly paper?: Paper; readonly why?: string | undefined }> {
  const grade = exercises[0] as ExerciseGrade;
  const publicOnes = grade.guarantees.filter(({ isPrivate }) => !isPrivate);
  const holding = publicOnes.filter(({ verdict }) => verdict === 'holds').map(({ id }) => id);
  // People with the same code still get different questions.
  const choice = createHash('sha256').update(`${secret} ${name}`).digest().readUInt32BE() >>> 2;
  const own =
    holding.length > 0 ? await makeQuiz(exercise, from, { holding, seed, choice }) : undefined;
  let why = objectionTo(own);
  if (holding.length === 0)
    why = couldNotRun(grade) ? "the code couldn't run" : 'the code keeps no guarantee';
  if (own && why === undefined) return { paper: { name, grade, quiz: own } };
  if (!mayListOurs) return { why };
  const all = publicOnes.map(({ id }) => id);
  const ours = await makeQuiz(exercise, SOLUTIONS, { holding: all, seed, choice });
  return ours && !objectionTo(ours)
    ? { paper: { name, grade, quiz: ours, whyOurs: why }, why }
    : { why };
}

/** Why a quiz can't be printed, if it can't. */
function objectionTo(quiz: Quiz | undefined): string | undefined {
  if (quiz === undefined) return 'the search for questions had to be stopped';
  const rows = quiz.listing.reduce((sum, { text }) => sum + Math.ceil(text.length / ROW_WIDTH), 0);
  if (rows > MAX_ROWS) return 'the code is too long to print';
  if (quiz.questions.length >= QUESTIONS_PER_QUIZ) return undefined;
  return `${plural(quiz.tried, 'change')} of the code gave only ${quiz.questions.length} of ${QUESTIONS_PER_QUIZ} questions`;
}

/** The characters in a printed row of code, and the rows on about four pages. Nobody can search more during a quiz. */
const ROW_WIDTH = 94;
const MAX_ROWS = 250;
