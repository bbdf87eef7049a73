// Combines the score of a paper quiz, or another mark from outside the tests, with the mark for the code. Only a penalty
// comes later, so a score has no say in which file counts, and a correction or a cap only concerns the code's part.
import { numberOf } from '../../../workspace/exercises/catalog.ts';
import { visible } from '../../../workspace/terminal/visible.ts';
import type { GradingQuestion } from '../hand-ins/left-out.ts';
import {
  type ExerciseGrade,
  type Graded,
  hasMark,
  isThere,
  type ScoreScale,
  sumOf,
} from '../judging/grade-checkout.ts';
import type { DecidedMarks } from './decisions.ts';

/** Takes the quizzes out of a saved grade's points and questions, so that its code's marks can be capped. */
export function uncountQuizzes(person: Graded): Graded {
  const exercises = person.exercises.map((grade) => ({ ...grade, points: codePointsOf(grade) }));
  const questions = person.questions?.filter(({ isAboutQuiz }) => !isAboutQuiz);
  return { ...person, ...sumOf(exercises), questions };
}

/** Counts the quizzes in a grade whose points are the code's alone, and asks about each score that's missing. */
export function countQuizzes(
  person: Graded,
  { corrections, scales }: DecidedMarks,
  file = 'the table of marks',
): Graded {
  const questions: GradingQuestion[] = [...(person.questions ?? [])];
  const exercises = person.exercises.map((grade): ExerciseGrade => {
    const { id, points: codePoints, of } = grade;
    const scale = scales.get(id);
    const entered = corrections.find((it) => it.checkout === person.checkout && it.id === id);
    // Saved results keep their score.
    const quiz = scale ? { score: entered?.score, ...scale } : grade.quiz;
    if (quiz === undefined) return grade;
    const { score, weight } = quiz;
    const isScored = typeof score === 'number';
    const ask = (text: string) => {
      if (weight > 0 && grade.weight !== 0)
        questions.push({ text, exercise: id, isAboutQuiz: true });
    };
    if (isScored && score > 0 && !hasMark(grade))
      ask(
        `The ${nameOfScore(quiz)} has a score, but there's no file for ${numberOf(grade)}. Give the code a mark of your own.`,
      );
    // Whoever handed nothing in got no sheet.
    if (!hasMark(grade) || (!isThere(grade) && codePoints === 0 && !isScored)) return grade;
    if (score === undefined)
      ask(`The ${nameOfScore(quiz)} about ${numberOf(grade)} has no score in ${file}.`);
    const points = isScored
      ? (codePoints * (100 - weight) + (score / quiz.of) * of * weight) / 100
      : codePoints;
    return { ...grade, points: Number(points.toFixed(2)), quiz: { ...quiz, codePoints } };
  });
  return { ...person, ...sumOf(exercises), questions };
}

/** What the reports call a score: `quiz`, or the name that the instructor gave it. */
export function nameOfScore({ name = 'quiz' }: ScoreScale): string {
  return visible(name);
}

/** An exercise's mark without its quiz and its penalty. */
export function codePointsOf({
  points,
  quiz,
  penalty,
}: Pick<ExerciseGrade, 'points' | 'quiz' | 'penalty'>): number {
  return quiz?.codePoints ?? penalty?.from ?? points;
}

/** What the tests gave an exercise, before any correction, quiz or penalty. */
export function testedPointsOf(grade: ExerciseGrade): number {
  return grade.changed?.from ?? codePointsOf(grade);
}

/** A sentence with both parts of a mark, if it has a quiz. */
export function explainQuiz({ of, quiz }: Pick<ExerciseGrade, 'of' | 'quiz'>): readonly string[] {
  if (quiz === undefined) return [];
  const { score, weight, codePoints } = quiz;
  const name = nameOfScore(quiz);
  const code = `The code has ${codePoints} of ${of} points`;
  if (score === undefined) return [`${code}, and the ${name} has no score yet.`];
  if (score === 'excused') return [`${code} and counts alone, because the ${name} is excused.`];
  return [
    `${code} and counts ${100 - weight}%, while the ${name} has ${score} of ${quiz.of} and counts ${weight}%.`,
  ];
}
