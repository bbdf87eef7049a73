// When it's unclear which of a student's files counts, this grades each candidate. If the answer can't change the mark,
// the question is closed without asking. Each other question gets a row in the instructor's table.
import type { Exercise } from '../../../workspace/exercises/catalog.ts';
import type { Checkout } from '../hand-ins/checkouts.ts';
import { type GradingQuestion, joinWay } from '../hand-ins/left-out.ts';
import {
  couldNotRun,
  type ExerciseGrade,
  type Graded,
  isThere,
} from '../judging/grade-checkout.ts';
import type { ClassQuestion } from '../marks/decisions.ts';
import { type ChosenCandidate, type ChosenCandidates, letterAt } from './answers.ts';
import {
  type AnswerKeys,
  type CandidateChoice,
  choicesOf,
  documentsOf,
  gradeRivals,
} from './choices.ts';
import type { Candidate } from './copies-to-mend.ts';
import type { OwnerQuestion } from './owners.ts';
import { isSettled } from './questions.ts';

/** One exercise of one person, with the questions that may change its mark. */
export interface OpenChoice {
  readonly person: Graded;
  readonly choice: CandidateChoice;
  readonly questions: readonly GradingQuestion[];
  /** The grade of each candidate, from A on. */
  readonly grades: readonly ExerciseGrade[];
}

export interface QuestionRow {
  readonly key: string;
  /** A group's members share a row. */
  readonly people: readonly string[];
  /** Empty if the question has a row of its own, such as whose hand-in this is. */
  readonly exercise: string;
  readonly question: string;
  /** A line for each, which begins with its letter if it can be chosen. */
  readonly candidates: readonly string[];
  /** They're copied next to the file. */
  readonly files: readonly Candidate[];
}

export interface WeighedQuestions {
  /** Everybody without the questions that can't change a mark. */
  readonly people: readonly Graded[];
  readonly open: readonly OpenChoice[];
  /** The answers to those of the open choices that nobody needs to be asked about. */
  readonly obvious: ChosenCandidates;
}

/**
 * Judges the candidates of each question, to see whether it has to be asked.
 *
 * @param people Their grades, with only their open questions
 * @param handIns Their files, by `checkout`
 */
export async function weighQuestions(
  people: readonly Graded[],
  handIns: ReadonlyMap<string, Checkout>,
  exercises: readonly Exercise[],
  options: Parameters<typeof gradeRivals>[1] & AnswerKeys,
): Promise<WeighedQuestions> {
  const doubts = people.flatMap((person) => {
    const handIn = handIns.get(person.checkout);
    const doubted = exercises.filter((exercise) => questionsAbout(person, exercise).length > 0);
    return handIn ? choicesOf(handIn, doubted, options).map((choice) => ({ person, choice })) : [];
  });
  const rivalGrades = await gradeRivals(
    doubts.map(({ choice }) => choice),
    options,
  );
  const closed = new Set<GradingQuestion>();
  const open = doubts.flatMap(({ person, choice }): OpenChoice[] => {
    const grade = gradeIn(person, choice.exercise) as ExerciseGrade;
    const rivals = choice.rivals.map((rival) => rivalGrades.get(rival) as ExerciseGrade);
    const mattersIf = {
      higher: rivals.some(({ points }) => points > grade.points),
      different: rivals.some(({ points }) => points !== grade.points),
    };
    // A file that doesn't load may be the best one, once it's mended.
    const mayGain = grade.points < grade.of && rivals.some(couldNotRun);
    const isAllJudged = documentsOf(choice).length === 0 && !mayGain;
    const own = questionsAbout(person, choice.exercise);
    for (const each of own)
      if (each.onlyIf && isAllJudged && !mattersIf[each.onlyIf]) closed.add(each);
    const questions = own.filter((each) => !closed.has(each));
    return questions.length > 0 ? [{ person, choice, questions, grades: [grade, ...rivals] }] : [];
  });
  const withoutClosed = (person: Graded) => ({
    ...person,
    questions: person.questions?.filter((each) => !closed.has(each)) ?? [],
  });
  const obvious = open.flatMap((each) => {
    const answer = obviousAnswer(each);
    return answer ? [[each.choice.key, answer] as const] : [];
  });
  return { people: people.map(withoutClosed), open, obvious: new Map(obvious) };
}

/**
 * The candidate with full marks, if it counts anyway, or if no other file of the student's even runs. Whether a mended
 * or a kept copy counts is always up to the instructor.
 */
function obviousAnswer({ choice, questions, grades }: OpenChoice): ChosenCandidate | undefined {
  if (!questions.every(({ isAboutFiles }) => isAboutFiles)) return undefined;
  const isHandedIn = (rival?: Candidate) => !rival?.isMended && !choice.kept.includes(rival!);
  const running = grades.filter(
    (grade, nth) => isHandedIn(choice.rivals[nth - 1]) && isThere(grade) && !couldNotRun(grade),
  );
  const isFull = ({ points, of }: ExerciseGrade) => points === of;
  const [first] = running;
  if (first === undefined || !isFull(first)) return undefined;
  // Of two equally good names, either may be the one that the student meant.
  const mayBeOther = first !== grades[0] || questions.some(({ onlyIf }) => onlyIf === 'different');
  if (mayBeOther && !running.every(isFull)) return undefined;
  return { index: grades.indexOf(first), candidate: '', isObvious: true };
}

/** The open questions, for the instructor's table. The members of a group have the same files, so one answer serves them all. */
export function questionRows(
  ownerQuestions: readonly OwnerQuestion[],
  choices: readonly OpenChoice[],
  classQuestions: readonly ClassQuestion[],
): readonly QuestionRow[] {
  const owners = ownerQuestions.filter(({ isOpen }) => isOpen);
  const rows = [
    ...owners.map(ownerRow),
    ...choices.map(choiceRow),
    ...classQuestions.map(classRow),
  ];
  return [...Map.groupBy(rows, ({ key }) => key).values()].map((same) => ({
    ...(same[0] as QuestionRow),
    people: same.flatMap(({ people }) => people),
  }));
}

/** Somebody's questions about which file counts for an exercise. None if its mark is settled. */
function questionsAbout(person: Graded, { id }: Exercise): readonly GradingQuestion[] {
  const { questions = [] } = person;
  const grade = gradeIn(person, { id });
  if (grade === undefined || isSettled(person, grade)) return [];
  return questions.filter(({ exercise = id, isOfOwner }) => exercise === id && !isOfOwner);
}

function gradeIn({ exercises }: Graded, { id }: Pick<Exercise, 'id'>): ExerciseGrade | undefined {
  return exercises.find((each) => each.id === id);
}

function ownerRow({ key, path, text, candidates }: OwnerQuestion): QuestionRow {
  const lines = candidates.map((each, nth) => `${letterAt(nth)}: ${each}`);
  return { key, people: [path], exercise: '', question: text, candidates: lines, files: [] };
}

function classRow({ key, heading, text, candidate }: ClassQuestion): QuestionRow {
  return {
    key,
    people: [heading],
    exercise: '',
    question: text,
    candidates: [candidate],
    files: [],
  };
}

function choiceRow({ person, choice, questions, grades }: OpenChoice): QuestionRow {
  const { exercise, counted, rivals } = choice;
  const documents = documentsOf(choice);
  const judged = [counted, ...rivals].map((file, nth) => {
    const grade = grades[nth] as ExerciseGrade;
    const mark = `${grade.points} of ${grade.of}${couldNotRun(grade) ? " (couldn't run)" : ''}`;
    return `${letterAt(nth)}: ${mark}, ${file?.isMended ? 'your version ' : ''}${file ? joinWay(file.way) : 'no attempt'}`;
  });
  const files = [...(counted ? [counted] : []), ...rivals, ...documents].filter(
    (it) => !it.isMended,
  );
  const hasMendedCopy = rivals.some(({ isMended }) => isMended);
  // The letter is offered in advance, so that mending a copy and choosing it need no run in between.
  // Kept copies come after a mended one, so with those, its letter is still taken.
  const needsMending =
    files.length > 0 &&
    choice.kept.length === 0 &&
    (documents.length > 0 || grades.some(couldNotRun));
  const offer = `${letterAt(judged.length)}: your own version, if you mend or add a .ts file in this row's folder`;
  return {
    key: choice.key,
    people: [person.name],
    exercise: exercise.id,
    question: [...new Set(questions.map(({ text }) => text))].join('\n'),
    candidates: [
      ...judged,
      ...(needsMending && !hasMendedCopy ? [offer] : []),
      ...documents.map(
        ({ way, read }) =>
          `not judged: ${joinWay(way)}${read() ? '' : " (it's too large or can't be read, so this row's folder has no copy)"}`,
      ),
    ],
    files,
  };
}
