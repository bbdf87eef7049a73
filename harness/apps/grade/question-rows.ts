// Judges the candidates of open questions. That closes a question whose answer can't change the mark, and gives each
// of the others its row in the questions file.
import { letterAt } from './answers.ts';
import type { Checkout } from './checkouts.ts';
import { type Choice, gradeRivals } from './choices.ts';
import type { Asked } from './corrections.ts';
import { couldNotRun, type ExerciseGrade, type Graded } from './grade-checkout.ts';
import { pathOf, type Question } from './left-out.ts';
import type { OwnerQuestion } from './owners.ts';
import type { QuestionRow } from './question-sheet.ts';
import { isSettled } from './questions.ts';
import { groupedBy } from './work.ts';

/** @param person somebody's grade, with only their open questions */
export async function weighQuestions(
  person: Graded,
  choices: readonly Choice[],
  cap: number | undefined,
): Promise<{ readonly person: Graded; readonly rows: readonly QuestionRow[] }> {
  const { questions = [], exercises, name } = person;
  const closed = new Set<Question>();
  const rows: QuestionRow[] = [];
  for (const choice of choices) {
    const { id } = choice.exercise;
    const grade = exercises.find((each) => each.id === id);
    const own = questions.filter(({ exercise = id, isOfOwner }) => exercise === id && !isOfOwner);
    if (grade === undefined || own.length === 0 || isSettled(person, grade)) continue;
    const rivals = await gradeRivals(choice, cap);
    const mattersIf = {
      higher: rivals.some(({ points }) => points > grade.points),
      different: rivals.some(({ points }) => points !== grade.points),
    };
    const isAllJudged = choice.documents.length === 0;
    for (const each of own)
      if (each.onlyIf && isAllJudged && !mattersIf[each.onlyIf]) closed.add(each);
    const texts = own.filter((each) => !closed.has(each)).map(({ text }) => text);
    if (texts.length > 0) rows.push(rowOf(name, texts, choice, [grade, ...rivals]));
  }
  return { person: { ...person, questions: questions.filter((each) => !closed.has(each)) }, rows };
}

/** All that a row's key can stand for. That's known before any code is judged, so a wrong answer costs no waiting. */
export function askedByKey(
  people: readonly Checkout[],
  choicesOf: (person: Checkout) => readonly Choice[],
  ownerQuestions: readonly OwnerQuestion[],
): ReadonlyMap<string, Asked> {
  const asked = new Map<string, Asked>(ownerQuestions.map(({ key }) => [key, { people: [] }]));
  for (const person of people)
    for (const { key, exercise, counted } of choicesOf(person)) {
      const others = asked.get(key)?.people ?? [];
      asked.set(key, {
        exercise,
        people: [...others, person],
        isMissing: !counted,
      });
    }
  return asked;
}

export function ownerRow({ key, path, text, candidates }: OwnerQuestion): QuestionRow {
  const lines = candidates.map((each, nth) => `${letterAt(nth)}: ${each}`);
  return { key, people: [path], exercise: '', question: text, candidates: lines, files: [] };
}

/** The members of a group have the same files, so one answer serves them all. */
export function joinGroups(rows: readonly QuestionRow[]): readonly QuestionRow[] {
  return [...groupedBy(rows, ({ key }) => key).values()].map((same) => ({
    ...(same[0] as QuestionRow),
    people: same.flatMap(({ people }) => people),
  }));
}

function rowOf(
  name: string,
  texts: readonly string[],
  { key, exercise, counted, rivals, documents }: Choice,
  grades: readonly ExerciseGrade[],
): QuestionRow {
  const judged = [counted, ...rivals].map((file, nth) => {
    const grade = grades[nth] as ExerciseGrade;
    const mark = `${grade.points} of ${grade.of}${couldNotRun(grade) ? " (couldn't run)" : ''}`;
    return `${letterAt(nth)}: ${mark}, ${file ? pathOf(file.way) : 'no attempt'}`;
  });
  return {
    key,
    people: [name],
    exercise: exercise.id,
    question: [...new Set(texts)].join('\n'),
    candidates: [...judged, ...documents.map(({ way }) => `not judged: ${pathOf(way)}`)],
    files: [...(counted ? [counted] : []), ...rivals, ...documents],
  };
}
