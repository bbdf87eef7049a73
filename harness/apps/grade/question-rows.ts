// When it's unclear which of a student's files counts, this grades each candidate. If the answer can't change the mark,
// the question is closed without asking. Each other question gets a row in the instructor's questions file.
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { letterAt } from './answers.ts';
import type { Checkout } from './checkouts.ts';
import { type CandidateChoice, choiceKey, choicesOf, documentsOf, gradeRivals } from './choices.ts';
import { couldNotRun, type ExerciseGrade, type Graded } from './grade-checkout.ts';
import { pathOf, type GradingQuestion } from './left-out.ts';
import type { OwnerQuestion } from './owners.ts';
import type { QuestionRow } from './question-sheet.ts';
import { isSettled } from './questions.ts';
import { groupedBy } from './work.ts';

/** One exercise of one person, with the questions that may change its mark. */
export interface OpenChoice {
  readonly person: Graded;
  readonly choice: CandidateChoice;
  readonly questions: readonly GradingQuestion[];
  /** The grade of each candidate, from A on. */
  readonly grades: readonly ExerciseGrade[];
}

/**
 * Everybody without the questions that can't change a mark, and the choices that are still open.
 *
 * @param people Their grades, with only their open questions
 * @param handIns Their files, by `checkout`
 */
export async function weighQuestions(
  people: readonly Graded[],
  handIns: ReadonlyMap<string, Checkout>,
  exercises: readonly Exercise[],
  cap: number | undefined,
): Promise<{ readonly people: readonly Graded[]; readonly open: readonly OpenChoice[] }> {
  const doubts = people.flatMap((person) => {
    const handIn = handIns.get(person.checkout);
    const doubted = exercises.filter((exercise) => questionsAbout(person, exercise).length > 0);
    return handIn ? choicesOf(handIn, doubted).map((choice) => ({ person, choice })) : [];
  });
  const rivalGrades = await gradeRivals(
    doubts.map(({ choice }) => choice),
    cap,
  );
  const closed = new Set<GradingQuestion>();
  const open = doubts.flatMap(({ person, choice }): OpenChoice[] => {
    const grade = gradeIn(person, choice.exercise) as ExerciseGrade;
    const rivals = choice.rivals.map((rival) => rivalGrades.get(rival) as ExerciseGrade);
    const mattersIf = {
      higher: rivals.some(({ points }) => points > grade.points),
      different: rivals.some(({ points }) => points !== grade.points),
    };
    const isAllJudged = documentsOf(choice).length === 0;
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
  return { people: people.map(withoutClosed), open };
}

/** The rows of the questions file. The members of a group have the same files, so one answer serves them all. */
export function questionRows(
  ownerQuestions: readonly OwnerQuestion[],
  choices: readonly OpenChoice[],
): readonly QuestionRow[] {
  const owners = ownerQuestions.filter(({ isOpen }) => isOpen);
  const rows = [...owners.map(ownerRow), ...choices.map(choiceRow)];
  return [...groupedBy(rows, ({ key }) => key).values()].map((same) => ({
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

function choiceRow({ person, choice, questions, grades }: OpenChoice): QuestionRow {
  const { exercise, counted, rivals } = choice;
  const documents = documentsOf(choice);
  const judged = [counted, ...rivals].map((file, nth) => {
    const grade = grades[nth] as ExerciseGrade;
    const mark = `${grade.points} of ${grade.of}${couldNotRun(grade) ? " (couldn't run)" : ''}`;
    return `${letterAt(nth)}: ${mark}, ${file ? pathOf(file.way) : 'no attempt'}`;
  });
  return {
    key: choiceKey(choice),
    people: [person.name],
    exercise: exercise.id,
    question: [...new Set(questions.map(({ text }) => text))].join('\n'),
    candidates: [...judged, ...documents.map(({ way }) => `not judged: ${pathOf(way)}`)],
    files: [...(counted ? [counted] : []), ...rivals, ...documents],
  };
}
