import { join, resolve } from 'node:path';
import { Command, InvalidArgumentError } from 'commander';
import { pasted, workingDirectory, typedPath } from '../../workspace/exercises/typed-path.ts';
import { UserError } from '../../base/user-error.js';
import {
  type Exercise,
  exercises,
  findExercise,
  fitting,
  isOutage,
  numberOf,
  unfinished,
} from '../../workspace/exercises/catalog.ts';
import { plural } from '../../engine/text/plural.ts';
import { from } from '../options.ts';
import { type Checkout, checkoutsAmong, unownedQuestions } from '../../apps/grade/checkouts.ts';
import { type Enrolment } from '../../apps/grade/enrolled.ts';
import { submissionIn } from '../../apps/grade/classroom50.ts';
import { copiesIn, type Copy, remarksOn } from '../../apps/grade/copies.ts';
import { type Choice, choiceOf, withChosenFiles } from '../../apps/grade/choices.ts';
import { type MarkSheet, readMarkSheet } from '../../apps/grade/answers.ts';
import { pathOf } from '../../apps/grade/left-out.ts';
import {
  askedByKey,
  joinGroups,
  ownerRow,
  weighQuestions,
} from '../../apps/grade/question-rows.ts';
import { answersIn, readQuestions, writeQuestions } from '../../apps/grade/question-sheet.ts';
import { corrected, readCorrections, uncapped } from '../../apps/grade/corrections.ts';
import {
  checkTotal,
  gradebookFor,
  type GradebookOptions,
  isBystander,
} from '../../apps/grade/gradebook.ts';
import { checkOutputs } from '../../apps/grade/outputs.ts';
import { openQuestions, questionList, uploadQuestions } from '../../apps/grade/questions.ts';
import { describeRoster, readRoster } from '../../apps/grade/roster.ts';
import { gradeCheckouts, type Graded } from '../../apps/grade/grade-checkout.ts';
import { gradeSheet, gradeTable } from '../../apps/grade/grade-table.ts';
import { type FormatOptions, formatsIn, writeReports } from '../../apps/grade/formats.ts';
import {
  joined,
  type Part,
  partOf,
  readPart,
  type Results,
  resultsText,
} from '../../apps/grade/parts.ts';
import { isForeign, sandbox } from '../../workspace/runner/sandbox.ts';
import { save } from '../../workspace/system/save.ts';
import { paragraph } from '../../workspace/terminal/paragraph.ts';
import { visible } from '../../workspace/terminal/visible.ts';
import { writeFeedback } from '../../apps/grade/feedback/feedback.ts';
import { CLASS_PAGE } from '../../apps/grade/feedback/return-address.ts';
import { type Course, course } from '../../workspace/exercises/course.ts';
import { checkedPrivatePoints } from '../../apps/grade/private-grades.ts';
import { ownTestsLeftOut } from '../../workspace/exercises/own-test-files.ts';

export const command = new Command()
  .description('Adds up the points of every exercise, in this checkout or in others.')
  .argument('[checkouts...]', 'checkouts, folders and archives of them, or the results of --json')
  .addOption(from().argParser((name: string, before: readonly string[] = []) => [...before, name]))
  .option('--only <exercises...>', 'count only these, for example 00 01 04')
  .option('--roster <file>', 'the class list: everybody on it gets one row', fileName)
  .option('--gradebook <file>', 'write the marks for Canvas or Moodle to import', fileName)
  .option('--assignment <title>', "the column of Canvas's list that the marks are for")
  .option('--overwrite [ids...]', "replace these students' marks there, or all but the excused")
  .option('--csv <file>', 'write a table for a spreadsheet as well', fileName)
  .option('--feedback <folder>', 'write a page for each person, and one about the class', fileName)
  .option('--show-private', 'show students the counterexamples of private guarantees')
  .option('--semicolons', 'separate its cells as Excel expects where 1,5 is a number')
  .option(
    '--corrections <file>',
    'your own marks, as CSV: person, exercise, mark, comment',
    fileName,
  )
  .option('--questions <file>', 'write the open questions there, and read your answers', fileName)
  .option('--cap <percent>', 'the most that unsafe code gets in an exercise', percentage)
  .option('--json', 'print the grades as JSON, and nothing else')
  .option('--part <nth/of>', 'grade only a part of the checkouts, for example 3/20', readPart)
  .option('--classroom', "print what GitHub's autograding reporter takes")
  .option('--classroom50', 'write the result.json of Classroom 50 as well')
  .option(
    '--gradescope <file>',
    "write the results.json of Gradescope's autograder as well",
    fileName,
  )
  .option('--junit <file>', 'write a JUnit report as well')
  .action(async (checkouts: readonly string[], options: GradeOptions) => {
    process.exitCode = (await grade([...checkouts, ...(options.from ?? [])], options)) ? 0 : 1;
  });

interface GradeOptions extends GradebookOptions, FormatOptions {
  readonly from?: readonly string[];
  readonly only?: readonly string[];
  readonly roster?: string;
  readonly gradebook?: string;
  readonly csv?: string;
  readonly feedback?: string;
  readonly semicolons?: boolean;
  readonly corrections?: string;
  readonly questions?: string;
  readonly cap?: number;
  readonly json?: boolean;
  readonly part?: Part;
}

/**
 * Whether everything that was handed in could be graded, however many points it has.
 *
 * @throws UserError if the only folder isn't there, before anything is run
 */
async function grade(typed: readonly string[], options: GradeOptions): Promise<boolean> {
  const write = (file: string | undefined, text: () => string) =>
    file === undefined || save(resolve(workingDirectory(), file), text());
  const isJoined = typed.length > 0 && typed.every((name) => /\.json$/i.test(name));
  if (isJoined && options.only !== undefined)
    throw new UserError('Results keep their exercises, so --only belongs to the parts.', HELP);
  if (options.semicolons && !options.csv && !options.questions)
    throw new UserError(
      '--semicolons belongs to --csv or --questions.',
      `npm run grade ${pasted(typed[0] ?? '.')} -- --csv grades.csv --semicolons`,
    );
  const isForOne = formatsIn(options).length > 0;
  if (options.showPrivate && options.feedback === undefined && !isForOne)
    throw new UserError(
      "--show-private belongs to --feedback, or to an autograder's report.",
      HELP,
    );
  const numbers = typed.filter(
    (name) => /^\d\d$/.test(name) && !typedPath(name, workingDirectory()),
  );
  if (numbers.length > 0)
    throw new UserError(
      `There is no folder ${numbers[0]}. Options need two dashes before them.`,
      `npm run grade ${pasted(typed[0] ?? '.')} -- --only 00 01`,
    );
  checkOutputs(typed, options);
  if (options.roster !== undefined && typed.length === 0)
    throw new UserError(
      '--roster needs the hand-ins too.',
      `npm run grade ../class -- --roster ${pasted(options.roster)}`,
    );
  const roster = options.roster === undefined ? undefined : readRoster(options.roster);
  if (roster) say(describeRoster(roster));
  const gradebook = options.gradebook && gradebookFor(roster, options);
  if (options.overwrite && !gradebook)
    throw new UserError('--overwrite belongs to --gradebook.', HELP);
  if (options.assignment !== undefined && !(gradebook && roster?.platform === 'Canvas'))
    throw new UserError("--assignment belongs to --gradebook, with Canvas's list.", HELP);
  if (isJoined && roster && !gradebook)
    throw new UserError('Results keep their people, so --roster belongs to the parts.', HELP);
  if (options.questions && (isJoined || typed.length === 0 || options.part))
    throw new UserError(
      '--questions needs all the hand-ins.',
      'npm run grade ../class -- --questions ../questions.csv',
    );
  const sheets = sheetsOf(options);
  const answers = answersIn(sheets);
  const isOneUpload =
    options.gradescope !== undefined && typed.length === 1 && !isJoined && !roster;
  const earlier = isJoined ? joined(typed) : undefined;
  const found = isJoined
    ? checkoutsAmong([])
    : checkoutsAmong(typed, roster, { answers, isOneUpload });
  const { leftOut = [] } = earlier ?? found;
  // A copy that somebody keeps in their checkout is no second person.
  const isOneCheckout = typed.length === 1 && found.checkouts[0]?.checkout === typed[0];
  const handIns = isForOne && isOneCheckout ? found.checkouts.slice(0, 1) : found.checkouts;
  const [only] = handIns;
  if (handIns.length === 1 && only?.folder instanceof UserError && only.checkout === typed[0]) {
    list(leftOut);
    throw only.folder;
  }
  if (isForOne && ((earlier?.checkouts ?? handIns).length > 1 || options.part !== undefined))
    throw new UserError(ONE_ONLY, `npm run grade ${pasted(typed[0] ?? '.')} -- --json`);
  if (options.classroom50) submissionIn(process.env);
  const { modules, cap } = courseFor(handIns, options);
  const counted = earlier
    ? exercises().filter(({ id }) => earlier.checkouts[0]?.exercises.some((each) => each.id === id))
    : countedBy(options.only ?? (modules.length > 0 ? undefined : taughtTo(handIns)), modules);
  for (const sentence of await ownTestsLeftOut(earlier ? [] : counted))
    process.stderr.write(`${paragraph(sentence)}\n`);
  const choices = new Map(
    handIns.map((each) => [each.checkout, counted.map((exercise) => choiceOf(each, exercise))]),
  );
  const choicesOf = ({ checkout }: Pick<Checkout, 'checkout'>) => choices.get(checkout) ?? [];
  const all = handIns.map((each) => withChosenFiles(each, choicesOf(each), answers));
  const { ownerQuestions } = found;
  const unowned = unownedQuestions(found);
  const people = earlier?.checkouts ?? (all.length === 0 ? [HERE] : all);
  const privatePoints = await checkedPrivatePoints(counted);
  const asked = askedByKey(all, choicesOf, ownerQuestions);
  const corrections = sheets.flatMap((sheet) =>
    readCorrections(sheet, people, counted, say, privatePoints, asked),
  );
  const weights = new Map(modules.map(({ id, weight }) => [id, weight]));
  if (gradebook) checkTotal(earlier?.checkouts[0]?.exercises ?? counted, weights);
  // Nobody should wait ten minutes to hear that a file can't be written.
  for (const file of [options.junit, options.csv, options.gradebook, options.questions])
    if (file) save(resolve(workingDirectory(), file), '', 'a');

  const feedback = options.feedback && resolve(workingDirectory(), options.feedback);
  if (feedback) save(join(feedback, CLASS_PAGE), '', 'a');

  const tested = earlier?.checkouts ?? (await graded(all, counted, options.part));
  const isConcerned = (person: Graded) => !(roster && isBystander(person, roster, options));
  const grades: Graded[] = [];
  const rows = ownerQuestions.filter(({ isOpen }) => isOpen).map(ownerRow);
  for (const each of tested) {
    const person = corrected(
      each,
      isConcerned(each) ? corrections : [],
      options.cap ?? cap,
      weights,
    );
    const open = withOpenQuestions(person, choicesOf(each), earlier, options);
    const weighed = await weighQuestions(open, choicesOf(each), options.cap ?? cap);
    grades.push(weighed.person);
    rows.push(...weighed.rows);
  }
  const separator = options.semicolons ? ';' : ',';
  if (options.questions) writeQuestions(options.questions, joinGroups(rows), separator);
  const questions = [...grades.flatMap((each) => each.questions ?? []), ...unowned];
  const isIncomplete =
    questions.some(
      ({ isPrecaution }) => gradebook || options.csv || options.questions || !isPrecaution,
    ) ||
    (options.questions !== undefined && rows.length > 0) ||
    earlier?.isIncomplete === true;
  list(leftOut.filter((sentence) => !questions.some(({ text }) => text.startsWith(sentence))));
  for (const sentence of uncapped(grades, options.cap ?? cap)) say(sentence);
  const first = grades[0] as Graded;
  // One's own checkout has the solutions after catch-up, and that's no news.
  const isOwn = !isJoined && !all.some(isStrangers);
  const copies = isOwn ? undefined : copiesIn(grades).filter((copy) => !isTeamwork(copy));
  const checkouts = grades.map((each) => ({ ...each, remarks: remarksOn(each, copies) }));
  const results: Results = { checkouts, leftOut, isIncomplete, part: options.part };
  // The other sentences stand in somebody's row.
  const rowless = leftOut.filter((each) => !grades.some(({ trouble }) => trouble === each));
  if (!options.classroom)
    process.stdout.write(
      options.json ? resultsText(results) : gradeTable(grades.filter(isConcerned), copies),
    );
  write(options.csv, () => gradeSheet(grades, copies, rowless, separator));
  if ((options.csv ?? options.questions) && !options.semicolons && (1.5).toLocaleString() === '1,5')
    say(SEMICOLONS);
  if (gradebook) {
    const { text, sentences } = gradebook(grades);
    write(options.gradebook, () => text);
    const withheld = grades.filter((each) => each.id && each.questions?.length).length;
    const caveat =
      withheld > 0
        ? ` It withholds ${plural(withheld, 'mark')}, until you settle the open questions below.`
        : '';
    say(`Import ${options.gradebook} into ${roster?.platform}.${caveat}`);
    for (const sentence of sentences) say(sentence);
  }
  if (isForOne) writeReports(first, options, isOneUpload);
  if (feedback) {
    const sources = all.flatMap(({ checkout, folder }) =>
      typeof folder === 'string' ? [[checkout, folder] as const] : [],
    );
    const isHere = typed.length === 0;
    const aboutZip = await writeFeedback(
      feedback,
      checkouts.filter(isConcerned),
      new Map(isHere ? [['here', undefined]] : sources),
      rowless,
      options.showPrivate,
    );
    say(`Each person has a page in ${options.feedback}. Yours is ${CLASS_PAGE}.`);
    for (const sentence of aboutZip) say(sentence);
  }
  process.stderr.write(questionList(grades, unowned, options.questions));
  return !isIncomplete;
}

/** Saved results without `questions` only say that somebody has one. */
function withOpenQuestions(
  person: Graded,
  choices: readonly Choice[],
  earlier: Results | undefined,
  { gradebook, roster, csv, questions: file }: GradeOptions,
): Graded {
  const text = "These results are incomplete, and don't say for whom. Grade the hand-ins again.";
  const { questions = earlier?.isIncomplete ? [{ text }] : [] } = person;
  // With a class list, the table is the upload for any other platform.
  const isUpload = gradebook || file || (roster && csv);
  const pathFor = (id: string) => {
    const way = choices.find(({ exercise }) => exercise.id === id)?.counted?.way;
    return way && pathOf(way);
  };
  const all = [...questions, ...(isUpload ? uploadQuestions(person, pathFor) : [])];
  return { ...person, questions: openQuestions({ ...person, questions: all }) };
}

/** What this checkout's course file says. An autograder runs in the student's checkout, where that's the student's file. */
function courseFor(
  all: readonly Checkout[],
  { classroom, classroom50, gradescope }: GradeOptions,
): Pick<Course, 'modules' | 'cap'> {
  if ((classroom || classroom50 || gradescope) && !all.some(isStrangers)) return { modules: [] };
  const { modules, cap, isCustom } = course();
  return { modules: isCustom ? modules : [], cap };
}

/** The files with the instructor's marks and answers. @throws UserError if a report has no place for them */
function sheetsOf(options: GradeOptions): readonly MarkSheet[] {
  const { corrections, questions, classroom, classroom50, gradescope } = options;
  if ((corrections ?? questions) && (classroom || classroom50 || gradescope))
    throw new UserError("An autograder's report has no place for corrections.", HELP);
  const answered = questions ? readQuestions(questions) : undefined;
  return [corrections === undefined ? [] : readMarkSheet(corrections), answered ?? []].flat();
}

async function graded(
  all: readonly Checkout[],
  counted: readonly Exercise[],
  part: Part | undefined,
): Promise<readonly Graded[]> {
  const chosen = partOf<Checkout | (typeof HERE & Enrolment)>(
    all.length === 0 ? [HERE] : all,
    part,
  );
  if (all.some(isStrangers)) say((await sandbox()).sentences);
  const folders = chosen.map(({ folder }) => folder);
  const grades = await gradeCheckouts(folders, counted, (nth) => {
    if (process.stderr.isTTY) say(`grading ${nth + 1} of ${chosen.length}: ${chosen[nth]?.name} …`);
  });
  return chosen.map(
    ({ checkout, name, id, isLate, group, returnTo, questions, settled }, nth) =>
      ({
        checkout,
        name,
        id,
        isLate,
        group,
        returnTo,
        questions,
        settled,
        ...grades[nth],
      }) as Graded,
  );
}

function isTeamwork({ isSolution, people }: Copy): boolean {
  return !isSolution && people.every(({ group }) => group && group === people[0]?.group);
}

function isStrangers({ folder }: Checkout): boolean {
  return typeof folder === 'string' && isForeign(folder);
}

/** What the rooms of all these people have taught. Undefined if somebody wasn't in one, or no clock ran. */
function taughtTo(all: readonly Checkout[]): readonly string[] | undefined {
  if (all.some(({ folder, taught = [] }) => typeof folder === 'string' && taught.length === 0))
    return undefined;
  const taught = exercises().filter(({ id }) => all.some((each) => each.taught?.includes(id)));
  if (taught.length === 0) return undefined;
  say(`The room's clock ran for ${taught.map(numberOf).join(', ')}. To count others, use --only.`);
  return taught.map(({ id }) => id);
}

/** @throws UserError if there's no such exercise */
function countedBy(
  only: readonly string[] | undefined,
  modules: readonly Exercise[],
): readonly Exercise[] {
  if (only === undefined && modules.length > 0) return modules;
  const names = only?.flatMap((each) => each.split(',')).filter((name) => name !== '');
  const ids = names?.map((name) => {
    const [taught, another] = fitting(name, modules);
    return (taught && !another ? taught : findExercise(name)).id;
  });
  for (const half of ids === undefined ? unfinished().filter((each) => !isOutage(each)) : [])
    say(`${half.id} isn't graded, because it lacks a file: npm run verify ${numberOf(half)}`);
  const counted = exercises().filter(({ id }) => ids?.includes(id) ?? true);
  if (counted.length > 0) return counted;
  throw new UserError('Only exercises with a number have points.', 'npm run grade -- --only 00 01');
}

function fileName(typed: string): string {
  if (!typed.startsWith('--')) return typed;
  throw new InvalidArgumentError('It needs the name of a file, such as grades.csv.');
}

function percentage(typed: string): number {
  const percent = Number.parseInt(typed, 10);
  if (/^\d+%?$/.test(typed) && percent <= 100) return percent;
  throw new InvalidArgumentError('It has to be a whole number from 0 to 100.');
}

/** Not where the grades go, so that those can go through a pipe. */
function say(sentences: string): void {
  process.stderr.write(`${paragraph(visible(sentences))}\n`);
}

/** Like `say`, but a line for each sentence, so that its paths can be copied. */
function list(sentences: readonly string[]): void {
  for (const sentence of sentences) process.stderr.write(` ${visible(sentence)}\n`);
}

/** Without any checkout, it's this one. */
const HERE = { checkout: 'here', name: 'here', folder: undefined };
const SEMICOLONS = 'If Excel shows everything in one column, add --semicolons.';
const HELP = 'npm run grade -- --help';
const ONE_ONLY = '--junit, --classroom, --classroom50 and --gradescope are for one checkout.';
