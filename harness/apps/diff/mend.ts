// Locates the bug in an attempt by experiment: it replaces some steps of the attempt ("theirs") with those of the
// solution ("ours"), and judges the result. If that passes, the replaced steps "mend" the code. `npm run diff` marks
// faulty steps this way, and the feedback page about a class lists near misses.
import { inOneFile, obstacleToOneFile } from '../../teaching/carry/one-file.ts';
import type { Outcome } from '../../teaching/guarantee/judge.ts';
import { attemptIn } from '../../workspace/exercises/attempts-folder.ts';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { focusOf, isRed } from '../../workspace/runner/focus.ts';
import { isHang } from '../../workspace/runner/judge-in-workers.ts';
import { run } from '../../workspace/runner/run.ts';
import { save } from '../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { gradeOf } from '../grade/judging/grade-checkout.ts';
import { reviewJudged } from './review.ts';
import { inseparableFrom, tiedTo, withOurSteps } from './transplant.ts';
import { withProgress } from '../../base/progress.js';

/** With these steps of the solution in their code, every guarantee that was asked about holds. */
export interface Mend {
  readonly steps: readonly number[];
  /** The mark of the mended code, private points included. */
  readonly points: number;
  /** With `orSeveral`: the steps that fail even if all others are right, each with a guarantee that it breaks. */
  readonly faults?: ReadonlyMap<number, string>;
  /** With `orSeveral`: the groups of steps that have a fault, but share fields, so that no trial can say which step it's in. */
  readonly groups?: readonly (readonly number[])[];
}

interface MendOptions {
  readonly orTied?: boolean;
  readonly orSeveral?: boolean;
  /** The seed with which the code was judged. */
  readonly seed?: number | undefined;
}

type Judged = Pick<Outcome, 'id' | 'verdict' | 'story'>;

/** The mark of their code with some of our steps, or else a guarantee that is still red, if there is one. */
type Trial =
  | { readonly points: number }
  | { readonly red: string | undefined; readonly hangs: boolean };

/**
 * Finds the step whose replacement by ours mends the code. With `orTied`, it may also be several steps that share
 * fields or helpers. With `orSeveral`, it may be any steps, and those that fail by themselves are named.
 * To name them, it puts in all our steps that differ, and gives theirs back in turn. Steps that share fields unlike ours
 * are only given back together, so a bug among them is only known to be in their group. Nothing is found if the code hangs, has an
 * unwritten step, or stays red with all our steps, as it does with a bug outside them. Nor is anything found in
 * several files that can't become one.
 * The code runs as a stranger's does, in the sandbox.
 */
export async function mendOf(
  exercise: Exercise,
  code: string,
  guarantees: readonly Judged[],
  { orTied = false, orSeveral = false, seed }: MendOptions = {},
): Promise<Mend | undefined> {
  const red = guarantees.filter(isRed);
  const focus = focusOf(red)?.id;
  // Code that hangs isn't tried, because each trial would wait for the hang again.
  if (focus === undefined || guarantees.some(isHang) || obstacleToOneFile(code)) return undefined;
  const { steps: all } = await reviewJudged(exercise, code, guarantees);
  if (all.some(({ state }) => state === 'to do')) return undefined;
  const differing = all
    .slice(0, exercise.steps.length)
    .filter(({ state }) => state !== 'same')
    .toSorted((a, b) => b.weight - a.weight);
  const numbers = differing.map(({ number }) => number);
  const candidates = differing
    .filter((step) => step.red.length === red.length)
    .map(({ number }) => number);
  const groupOf = (step: number) => inseparableFrom(exercise, code, step);
  const tries = [
    ...candidates.map((step) => [step]),
    ...(orTied ? candidates.map((step) => tiedTo(exercise, code, step)) : []),
    ...(orSeveral && numbers.length > 1 ? [[...new Set(numbers.flatMap(groupOf))]] : []),
  ];
  const judge = trialJudge(exercise, code, guarantees, seed);

  /**
   * Shrinks a mend by restoring the attempt's own steps one by one, the least suspect first. A step that makes the code
   * red again is faulty by itself.
   */
  const narrowed = async (mend: Mend): Promise<Mend> => {
    let { points } = mend;
    const needed = numbers.filter((step) => mend.steps.includes(step)).toReversed();
    let steps = [...new Set(needed.flatMap(groupOf))];
    const faults = new Map<number, string>();
    const groups = new Map<string, readonly number[]>();
    for (const step of needed) {
      const group = groupOf(step);
      const others = steps.filter((each) => !group.includes(each));
      if (others.length === steps.length) continue;
      const own = all[step - 1]?.red.map(({ id }) => id) ?? [];
      const trial =
        others.length === 0 ? { red: focus } : await judge(others, own.length > 0 ? own : [focus]);
      const isAlone = group.every((each) => each === step || !numbers.includes(each));
      if ('points' in trial) {
        steps = others;
        points = trial.points;
      } else if (!isAlone) groups.set(group.join(), group);
      else if (trial.red !== undefined) faults.set(step, trial.red);
    }
    return { steps: steps.toSorted((a, b) => a - b), points, faults, groups: [...groups.values()] };
  };

  // As one file, the code may lose a fault such as a missing import, and any of our steps would then seem to mend it.
  if (tries.length > 0 && inOneFile(code) !== code) {
    const control = await judge([], [focus]);
    if ('points' in control || control.red !== focus) return undefined;
  }
  for (const steps of tries) {
    const trial = await judge(steps, [focus]);
    if ('points' in trial) {
      const mend = { steps, points: trial.points };
      return orSeveral && steps.length > 1 ? narrowed(mend) : mend;
    }
    if (trial.hangs) break;
  }
  return undefined;
}

/**
 * Returns a function that judges their code with some of our steps, once for each set of steps. The guarantees in
 * `likelyRed` go first, without model checking, because most tries end there.
 */
function trialJudge(exercise: Exercise, code: string, asked: readonly Judged[], seed?: number) {
  const options = { from: makeTemporaryFolder(), seed, isOneOfMany: true };
  const judge = async (steps: readonly number[], likelyRed: readonly string[]): Promise<Trial> => {
    save(attemptIn(options.from, exercise), withOurSteps(exercise, code, steps));
    const which = likelyRed.length === 1 ? { only: likelyRed[0] } : { among: likelyRed };
    const [quick] = await run([exercise], { ...options, ...which, onlySeeded: true });
    if (quick?.guarantees.some(({ verdict }) => verdict !== 'holds'))
      return { ...failureAmong(quick.guarantees), hangs: false };
    const [full] = await run([exercise], options);
    if (full?.verdict !== 'holds') return failureAmong(full?.guarantees ?? []);
    const { guarantees, points } = await gradeOf(exercise, options.from, full, seed);
    const counted = guarantees.filter(({ id }) => asked.some((each) => each.id === id));
    return counted.every(({ verdict }) => verdict === 'holds') ? { points } : failureAmong(counted);
  };
  const trials = new Map<string, Trial>();
  const describe = (steps: readonly number[]) =>
    steps.length === 0
      ? 'Trying the files as one:'
      : `Trying our ${steps.length > 1 ? 'steps' : 'step'} ${steps.join(', ')}:`;
  return async (steps: readonly number[], likelyRed: readonly string[]): Promise<Trial> => {
    const sorted = steps.toSorted((a, b) => a - b);
    const trial =
      trials.get(sorted.join()) ??
      (await withProgress(describe(sorted), () => judge(sorted, likelyRed)));
    trials.set(sorted.join(), trial);
    return trial;
  };
}

function failureAmong(guarantees: readonly Judged[]) {
  return { red: focusOf(guarantees.filter(isRed))?.id, hangs: guarantees.some(isHang) };
}
