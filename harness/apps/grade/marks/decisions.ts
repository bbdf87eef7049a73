// What the instructor has decided about an assignment's marks, in the form in which grade-class.ts applies it. It comes
// from the assignment's marks.csv.
import type { Exercise } from '../../../workspace/exercises/catalog.ts';
import { guaranteeTable } from '../../../workspace/exercises/guarantee-table.ts';
import type { Checkout } from '../hand-ins/checkouts.ts';
import type { Graded, ScoreScale } from '../judging/grade-checkout.ts';
import type { ChosenCandidates, QuestionSubject } from '../questions/answers.ts';
import type { AnswerKeys } from '../questions/choices.ts';
import type { LastRun } from '../record/last-run.ts';
import type { NamedPerson } from '../roster/typed-names.ts';

/** The instructor's table. It's read in two steps, because the answers decide whose hand-ins there are. */
export interface Decisions extends AnswerKeys {
  readonly answers: ChosenCandidates;
  /** See `parseDeadline`. */
  readonly deadline?: number | undefined;
  /** Whether one penalty applies to all late work. */
  readonly hasLatePenalty?: boolean;
  /** @throws UserError with the file and the line, if the table is wrong. That's before any hand-in is judged */
  read(found: FoundClass): DecidedMarks;
  /** Compares the run with the last one, if there's a record of that. */
  compare?(judged: JudgedClass): Comparison;
}

export interface JudgedClass {
  readonly found: FoundClass;
  readonly grades: readonly Graded[];
  /** The files that were judged. */
  readonly checkouts: readonly Checkout[];
  readonly corrections: readonly Correction[];
  readonly cap: number | undefined;
}

export interface Comparison {
  /** The work that has gone. */
  readonly doubts: readonly DoubtedDecision[];
  /** The work that has gone, and that one question covers for everybody. Earlier decisions about it raise no other. */
  readonly givenUp: readonly Omit<DoubtedDecision, 'text'>[];
  /** The open questions that have a row of their own. */
  readonly questions: readonly ClassQuestion[];
  /** The keys of such rows that have their answer. */
  readonly accepted: readonly string[];
  /** What the next run compares with. Undefined while one of `questions` is open. */
  readonly lastRun?: LastRun | undefined;
}

/** A question that isn't about one student's exercise. Its only answer is A. */
export interface ClassQuestion {
  readonly key: string;
  /** What stands in the place of a student's name, such as `Everybody`. */
  readonly heading: string;
  readonly text: string;
  readonly candidate: string;
  /** The checkouts whose marks wait for the answer. */
  readonly withholds: readonly string[];
}

/** Who and what is graded. */
export interface FoundClass {
  /** Everybody's work, with the files that the answers choose. None for this checkout, or for saved results. */
  readonly checkouts: readonly Checkout[];
  readonly people: readonly NamedPerson[];
  readonly counted: readonly Exercise[];
  /** The points of each exercise's private guarantees, by its id. */
  readonly privatePoints: ReadonlyMap<string, number>;
  /** What each key stands for. */
  readonly asked: ReadonlyMap<string, QuestionSubject>;
}

export interface DecidedMarks {
  readonly corrections: readonly Correction[];
  /** How a score counts, by the id of each exercise in which everybody needs one. */
  readonly scales: ReadonlyMap<string, ScoreScale>;
  readonly doubts: readonly DoubtedDecision[];
}

/** The instructor's last word on one exercise of one person. */
export interface Correction {
  readonly checkout: string;
  readonly id: string;
  /** Undefined leaves the mark as it is. */
  readonly points: number | undefined;
  /** Whether the instructor has answered A, and so takes what the tests give. */
  readonly isConfirmed?: boolean;
  /** The points that come off in the end. */
  readonly penalty?: number | undefined;
  readonly comment: string | undefined;
  /** A mark from outside the tests. Undefined until it's entered. */
  readonly score?: number | 'excused' | undefined;
}

/** A mark that's withheld until the instructor mends their table, as when two rows disagree. */
export interface DoubtedDecision {
  readonly checkout: string;
  readonly id: string;
  /** Names the lines, and says what to write there. */
  readonly text: string;
  /** There's no doubt if the tests give these points. */
  readonly unlessTested?: number | undefined;
  /** Whether it only asks what becomes of a decision about an earlier version. */
  readonly isAboutEarlier?: boolean;
}

export const NO_DECISIONS: Decisions = {
  answers: new Map(),
  read: () => ({ corrections: [], scales: new Map(), doubts: [] }),
};

/** The most points that an exercise can give. */
export function maximumOf(exercise: Exercise, privatePoints: FoundClass['privatePoints']): number {
  return guaranteeTable(exercise).reduce(
    (sum, { points }) => sum + points,
    privatePoints.get(exercise.id) ?? 0,
  );
}

export function saysExcused(cell: string): boolean {
  return /^(ex|excused)$/i.test(cell);
}

/** Reads `72,5`, `83.333` and `85%`, and rounds to two decimals, as totals are. */
export function pointsIn(mark: string, of: number): number | undefined {
  const [, number, percent] = /^(\d*\.?\d+)\s*(%)?$/.exec(mark.replace(',', '.')) ?? [];
  if (number === undefined) return undefined;
  return Number((Number(number) * (percent ? of / 100 : 1)).toFixed(2));
}
