import type { Outcome } from '../../engine/guarantee/judge.ts';
import { attemptIn } from '../../workspace/exercises/attempts-folder.ts';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { focusOf, isRed } from '../../workspace/runner/focus.ts';
import { isHang, run } from '../../workspace/runner/run.ts';
import { save } from '../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { gradeOf } from '../grade/grade-checkout.ts';
import { reviewJudged } from './review.ts';
import { tiedTo, withOurSteps } from './transplant.ts';

/** With these steps of the solution in their code, every guarantee that was asked about holds. */
export interface Mend {
  readonly steps: readonly number[];
  /** The likeliest of them. */
  readonly step: number;
  /** The mark of the mended code, private points included. */
  readonly points: number;
}

/**
 * Finds the step whose replacement by ours mends the code. With `orTied`, it may also be several steps that share
 * fields or helpers. The code runs as a stranger's does, in the sandbox.
 */
export async function mendOf(
  exercise: Exercise,
  code: string,
  guarantees: readonly Pick<Outcome, 'id' | 'verdict' | 'story'>[],
  { orTied = false } = {},
): Promise<Mend | undefined> {
  const red = focusOf(guarantees.filter(isRed))?.id;
  // Each try would wait for the hang again.
  if (red === undefined || guarantees.some(isHang)) return undefined;
  const { steps: all } = await reviewJudged(exercise, code, guarantees);
  if (all.some(({ state }) => state === 'to do')) return undefined;
  const candidates = all
    .slice(0, exercise.steps.length)
    .filter((step) => step.state !== 'same' && step.red.length === guarantees.filter(isRed).length)
    .toSorted((a, b) => b.weight - a.weight)
    .map(({ number }) => number);
  const tries = candidates.map((step) => ({ step, steps: [step] as readonly number[] }));
  for (const step of orTied ? candidates : []) {
    const steps = tiedTo(exercise, code, step);
    if (!tries.some((each) => each.steps.join() === steps.join())) tries.push({ step, steps });
  }
  const options = { from: makeTemporaryFolder(), isOneOfMany: true };
  for (const each of tries) {
    save(attemptIn(options.from, exercise), withOurSteps(exercise, code, each.steps));
    const [quick] = await run([exercise], { ...options, only: red, onlySeeded: true });
    if (quick?.guarantees.some(({ verdict }) => verdict !== 'holds')) continue;
    const [full] = await run([exercise], options);
    if (full?.guarantees.some(isHang)) break;
    if (full?.verdict !== 'holds') continue;
    const grade = await gradeOf(exercise, options.from, full);
    const asked = grade.guarantees.filter(({ id }) => guarantees.some((it) => it.id === id));
    if (asked.every(({ verdict }) => verdict === 'holds')) return { ...each, points: grade.points };
  }
  return undefined;
}
