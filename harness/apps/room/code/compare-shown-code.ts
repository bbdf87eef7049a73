// Compares the code that somebody shows with the solution. Anybody who knows the room's address can send code, so it's
// only ever read as text. Unlike `npm run diff`, this therefore can't test its guess about the faulty step.
import type { Outcome } from '../../../teaching/guarantee/judge.ts';
import { outlineOf } from '../../../teaching/attempt/outline.ts';
import { placeOfLine } from '../../../teaching/attempt/own-files.ts';
import type { Exercise } from '../../../workspace/exercises/catalog.ts';
import { isRed } from '../../../workspace/runner/focus.ts';
import { reviewJudged } from '../../diff/review.ts';
import { type DiffRow, inFileOrder, markedLines } from '../../diff/rows.ts';
import { likeliestOf, type ReviewedStep } from '../../diff/suspects.ts';
import { inseparableFrom } from '../../diff/transplant.ts';
import type { CodeComparison, ComparedLine, ComparedRow, ComparedStep } from './code-review.ts';

/** An attempt, with the outcomes that its author's laptop has reported. */
export interface ShownAttempt {
  readonly exercise: Exercise;
  readonly code: string;
  readonly outcomes: readonly Pick<Outcome, 'id' | 'verdict' | 'story'>[];
}

export async function compareShownCode(attempt: ShownAttempt): Promise<CodeComparison> {
  const { exercise, code, outcomes } = attempt;
  const steps = (await reviewJudged(exercise, code, outcomes)).steps.map(breakTie);
  if (steps.length === 0)
    return { kind: 'none', why: outlineOf(code).isBalanced ? OWN_STRUCTURE : UNBALANCED };
  const likeliest = likeliestOf(steps);
  // Steps that share fields unlike ours stand or fall together, so their own green guarantees don't clear them.
  const tied = steps.flatMap(({ state, number }) =>
    state === 'suspect' ? inseparableFrom(exercise, code, number) : [],
  );
  const stateOf = ({ state, number }: ReviewedStep) =>
    state === 'passes' && tied.includes(number) ? 'suspect' : state;
  const describe = (step: ReviewedStep): ComparedStep => ({
    number: step.number <= exercise.steps.length ? step.number : undefined,
    functions: exercise.steps[step.number - 1] ?? [],
    state: step === likeliest ? 'likeliest' : stateOf(step),
    mistake: step.state === 'suspect' ? step.mistake?.title : undefined,
    rows: describeRows(inFileOrder(step.rows), code),
  });
  const suspicion = ({ state, weight }: ReviewedStep) => (state === 'suspect' ? weight : -1);
  return {
    kind: 'steps',
    steps: steps
      .filter(({ rows }) => rows.length > 0)
      .toSorted((a, b) => suspicion(b) - suspicion(a))
      .map(describe),
  };
}

/** Between steps that the known mistakes can't tell apart, prefers one whose own guarantee fails. */
function breakTie(step: ReviewedStep): ReviewedStep {
  return step.own.some(isRed) ? { ...step, weight: step.weight + TIE_BREAKER } : step;
}

function describeRows(rows: readonly DiffRow[], code: string): readonly ComparedRow[] {
  const [theirs, ours] = [describeSide(rows, 'theirs'), describeSide(rows, 'ours')];
  return rows.map((_, i) => ({ theirs: theirs[i] && placeInFile(theirs[i], code), ours: ours[i] }));
}

/** Gives a line the number that its author sees, which is the one in its own file. */
function placeInFile(line: ComparedLine, code: string): ComparedLine {
  const { name: file, line: number } = placeOfLine(code, '', line.number);
  return file === '' ? line : { ...line, file, number };
}

function describeSide(rows: readonly DiffRow[], side: keyof ComparedRow) {
  const marked = markedLines(rows);
  let outerIndent = 0;
  return rows.map(({ [side]: line }): ComparedLine | undefined => {
    if (line === undefined) return undefined;
    const { number, isFirst } = line;
    const indent = line.text.search(/\S/);
    if (isFirst) outerIndent = indent;
    const text = line.text.slice(Math.min(indent, outerIndent));
    return { number, text, isFirst, differs: marked.has(line) };
  });
}

/** Too small to outweigh a known mistake that fails alike. */
const TIE_BREAKER = 1e-9;
const OWN_STRUCTURE = "This code has a structure of its own, so it can't be compared by step.";
const UNBALANCED = "The brackets in this code don't match, so it's unclear where a step ends.";
