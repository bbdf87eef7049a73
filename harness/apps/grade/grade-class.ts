// From the hand-ins to everybody's marks: judges them, applies the instructor's corrections, and finds what's still open.
import { invocation } from '../../base/invocation.js';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { ownTestsLeftOut } from '../../workspace/exercises/own-test-files.ts';
import { sandbox } from '../../workspace/runner/sandbox.ts';
import type { QuestionSubject } from './answers.ts';
import { type Checkout, unownedQuestions } from './checkouts.ts';
import { applyAnswers, choicesOf } from './choices.ts';
import { copiesIn, type CopiedCode, remarksOn } from './copies.ts';
import { type Correction, corrected, readCorrections, uncapped } from './corrections.ts';
import type { Enrolment } from './enrolled.ts';
import { gradeCheckouts, type Graded } from './grade-checkout.ts';
import { checkTotal, isBystander } from './gradebook.ts';
import { type HandIns, isStrangers } from './hand-ins.ts';
import type { GradingJob } from './job.ts';
import { pathOf, type GradingQuestion } from './left-out.ts';
import { reserveOutputs } from './outputs.ts';
import { partOf, type Results } from './parts.ts';
import { checkedPrivatePoints } from './private-grades.ts';
import { questionRows, weighQuestions } from './question-rows.ts';
import { answersIn, type QuestionRow } from './question-sheet.ts';
import { openQuestions, uploadQuestions } from './questions.ts';
import { syllabusFor } from './syllabus.ts';

/** A grade, and what's to be said about copied code in it. */
type Remarked = Graded & { readonly remarks: readonly string[] };

export interface ClassGrades {
  readonly grades: readonly Graded[];
  /** What `--json` prints. */
  readonly results: Omit<Results, 'checkouts'> & { readonly checkouts: readonly Remarked[] };
  /** The files that were judged. None for this checkout, or for saved results. */
  readonly checkouts: readonly Checkout[];
  /** Undefined if it's one's own checkout. */
  readonly copies: readonly CopiedCode[] | undefined;
  /** The open questions that are in nobody's row. */
  readonly unowned: readonly GradingQuestion[];
  /** For the file of `--questions`. None without that option. */
  readonly rows: readonly QuestionRow[];
  /** The sentences about what was left out, except those that a question repeats. */
  readonly leftOut: readonly string[];
  /** A sentence if the cap may have missed some marks. */
  readonly aboutCap: readonly string[];
}

/** @throws UserError if a sheet is wrong, or an output can't be written. That's before any hand-in is judged */
export async function gradeClass(job: GradingJob, handIns: HandIns): Promise<ClassGrades> {
  const { options, gradebook, say } = job;
  const { found, earlier } = handIns;
  const { counted, weights, cap } = syllabusFor(job, handIns);
  for (const sentence of await ownTestsLeftOut(earlier ? [] : counted)) say(sentence);
  const { checkouts, corrections } = await applySheets(job, handIns, counted);
  if (gradebook) checkTotal(earlier?.checkouts[0]?.exercises ?? counted, weights);
  reserveOutputs(options);

  const tested = earlier?.checkouts ?? (await judge(job, checkouts, counted));
  const asHandedIn = new Map(handIns.checkouts.map((each) => [each.checkout, each]));
  const doubted = tested
    .map((each) => corrected(each, isConcerned(job, each) ? corrections : [], cap, weights))
    .map((each) => withOpenQuestions(job, each, earlier, asHandedIn.get(each.checkout), counted));
  const { people: grades, open } = await weighQuestions(doubted, asHandedIn, counted, cap);

  const rows = options.questions ? questionRows(found.ownerQuestions, open) : [];
  const unowned = unownedQuestions(found);
  const questions = [...grades.flatMap((each) => each.questions ?? []), ...unowned];
  const writesMarks = gradebook || options.csv || options.questions;
  const isIncomplete =
    questions.some(({ isPrecaution }) => writesMarks || !isPrecaution) ||
    rows.length > 0 ||
    earlier?.isIncomplete === true;
  // One's own checkout has the solutions after catch-up, and that's no news.
  const isOwn = !earlier && !checkouts.some(isStrangers);
  const copies = isOwn ? undefined : copiesIn(grades).filter((copy) => !isTeamwork(copy));
  const remarked = grades.map((each) => ({ ...each, remarks: remarksOn(each, copies) }));
  const { leftOut = [] } = earlier ?? found;
  return {
    grades,
    results: { checkouts: remarked, leftOut, isIncomplete, part: options.part },
    checkouts,
    copies,
    unowned,
    rows,
    leftOut: leftOut.filter((sentence) => !questions.some(({ text }) => text.startsWith(sentence))),
    aboutCap: uncapped(grades, cap),
  };
}

/** Whether the run is about this person. A regrade of some students leaves the others alone. */
export function isConcerned({ roster, options }: GradingJob, person: Graded): boolean {
  return !(roster && isBystander(person, roster, options));
}

/** The hand-ins with the files that the instructor has chosen, and the instructor's own marks. */
async function applySheets(
  { sheets, say }: GradingJob,
  handIns: HandIns,
  counted: readonly Exercise[],
): Promise<{
  readonly checkouts: readonly Checkout[];
  readonly corrections: readonly Correction[];
}> {
  // Matching keys takes reading every hand-in.
  const hasKeys = sheets.some(({ rows }) => rows.some(({ key }) => key));
  const { checkouts, asked: aboutChoices } = hasKeys
    ? applyAnswers(handIns.checkouts, counted, answersIn(sheets))
    : { checkouts: handIns.checkouts, asked: [] };
  const aboutOwners = handIns.found.ownerQuestions.map(({ key }) => [key, { people: [] }] as const);
  const asked = new Map<string, QuestionSubject>([...aboutOwners, ...aboutChoices]);
  const people = handIns.earlier?.checkouts ?? (checkouts.length === 0 ? [HERE] : checkouts);
  const privatePoints = await checkedPrivatePoints(counted);
  const corrections = sheets.flatMap((sheet) =>
    readCorrections(sheet, people, counted, say, privatePoints, asked),
  );
  return { checkouts, corrections };
}

async function judge(
  { options: { part }, say }: GradingJob,
  all: readonly Checkout[],
  counted: readonly Exercise[],
): Promise<readonly Graded[]> {
  const chosen = partOf<Checkout | (typeof HERE & Enrolment)>(
    all.length === 0 ? [HERE] : all,
    part,
  );
  if (all.some(isStrangers)) say((await sandbox()).sentences);
  const folders = chosen.map(({ folder }) => folder);
  const grades = await gradeCheckouts(folders, counted, (nth) => {
    if (invocation().stderr.isTTY)
      say(`grading ${nth + 1} of ${chosen.length}: ${chosen[nth]?.name} …`);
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

/** Saved results without `questions` only say that somebody has one. */
function withOpenQuestions(
  { options: { gradebook, roster, csv, questions: file } }: GradingJob,
  person: Graded,
  earlier: Results | undefined,
  handIn: Checkout | undefined,
  counted: readonly Exercise[],
): Graded {
  const text = "These results are incomplete, and don't say for whom. Grade the hand-ins again.";
  const { questions = earlier?.isIncomplete ? [{ text }] : [] } = person;
  // With a class list, the table is the upload for any other platform.
  const isUpload = gradebook || file || (roster && csv);
  const pathFor = (id: string) => {
    const [choice] = handIn
      ? choicesOf(
          handIn,
          counted.filter((each) => each.id === id),
        )
      : [];
    return choice?.counted && pathOf(choice.counted.way);
  };
  const all = [...questions, ...(isUpload ? uploadQuestions(person, pathFor) : [])];
  return { ...person, questions: openQuestions({ ...person, questions: all }) };
}

function isTeamwork({ isSolution, people }: CopiedCode): boolean {
  return !isSolution && people.every(({ group }) => group && group === people[0]?.group);
}

/** Without any checkout, it's this one. */
const HERE = { checkout: 'here', name: 'here', folder: undefined };
