// Formats a review (see review.ts) as `npm run diff` prints it: the steps that it blames beside the
// solution's, the failure, a verdict on each step, and the mark. Steps are printed whole, since any line may be the bug.
import { isRed } from '../../workspace/runner/focus.ts';
import { paint } from '../../workspace/terminal/paint.ts';
import { paragraph } from '../../workspace/terminal/paragraph.ts';
import { describeFailure, gradeLines } from './grade-text.ts';
import type { Mend } from './mend.ts';
import type { MissingReset } from './missing-reset.ts';
import type { Review } from './review.ts';
import { inFileOrder } from './rows.ts';
import { type SideBySideLayout, sideBySide } from './side-by-side.ts';
import { neverRan, type ReviewedStep } from './suspects.ts';

export interface ReviewLayout extends SideBySideLayout {
  /** Whether all steps are unfolded. */
  readonly all: boolean;
}

/**
 * The text of a review. A step gets a `✗` only if there's evidence against it, from `mend` or from `isConvicted`. A
 * step that's merely suspected gets a `?`, and so does each step of a group that only passes if all of it is ours.
 */
export function reviewText(
  { result, grade, checks, steps }: Review,
  view: ReviewLayout,
  mend?: Mend,
): string {
  const colour = paint();
  const columns = Math.min(view.columns, PROSE_COLUMNS);
  const say = (text: string, indent = ' ') => paragraph(text, columns - indent.length - 1, indent);
  const hasRun = !neverRan(checks);
  const shown = steps.filter(
    ({ rows, state }) => (hasRun || view.all) && (rows.length > 0 || state === 'to do'),
  );
  const suspects = shown
    .filter(({ state, number }) => mend?.steps.includes(number) ?? state === 'suspect')
    .filter(({ state }) => state !== 'same')
    .toSorted((a, b) => b.weight - a.weight);
  const wrong = suspects.filter(
    (step) =>
      mend?.steps.length === 1 || mend?.faults?.has(step.number) || isConvicted(step, shown),
  );
  // With two bugs, the first red guarantee that needs a step may be the other step's fault.
  const brokenBy = (step: ReviewedStep) => mend?.faults?.get(step.number) ?? step.red[0]?.id;
  const groups = (mend?.groups ?? []).map((group) =>
    shown.filter(({ number }) => group.includes(number)),
  );
  const groupOf = (step: ReviewedStep | undefined) =>
    groups.find((it) => step && it.includes(step));
  const guess = wrong[0] ?? suspects[0];
  const reset = wrong.length === 0 && !guess?.mistake ? guess?.missingReset : undefined;
  const resetter = groupOf(guess)?.find(({ number }) => number === reset?.expectedIn);
  const first = resetter ?? guess;
  const verdictOn = (step: ReviewedStep): readonly [mark: string, remark?: string] => {
    if (step === first) return [wrong.includes(step) ? '✗' : '?', 'look here first'];
    if (wrong.includes(step)) return ['✗', `red for ${brokenBy(step)}`];
    if (groupOf(step)) return ['?'];
    if (step.state === 'same') return ['✓'];
    if (step.state === 'to do') return ['○', "isn't written yet"];
    if (suspects.includes(step)) return ['?', 'may have the bug'];
    const isFine = mend || step.own.some(({ verdict }) => verdict === 'holds');
    return isFine ? ['✓'] : ['?', "can't be judged yet"];
  };
  const titleOf = (step: ReviewedStep) => {
    const names = result.exercise.steps[step.number - 1]?.join(', ');
    return `${verdictOn(step)[0]} ${names ? `Step ${step.number}, ${names}` : 'Outside the steps'}`;
  };
  const fine = shown.filter((step) => verdictOn(step)[0] === '✓');
  const item = (text: string) => ` ${say(text, '   ').trimStart()}`;
  const lines = [
    ...groups.map((group) => item(describeGroup(group, groups.length + (mend?.faults?.size ?? 0)))),
    ...shown.flatMap((step) => {
      const [, remark] = verdictOn(step);
      if (remark === undefined) return [];
      const text = item(`${titleOf(step)}: ${remark}`);
      if (step !== first) return [text];
      return [colour.bold(text), ...(resetter && reset ? [say(describeReset(reset), '   ')] : [])];
    }),
  ];
  if (fine.length > 0)
    lines.push(say(`✓ ${nameSteps(fine, result.exercise.steps.length)} can stay`));
  const failed =
    guess?.red.find(({ id }) => id === brokenBy(guess)) ?? guess?.red[0] ?? checks.find(isRed);
  const summary = [
    ...(failed ? [say(`✗ ${hasRun ? `${failed.id}: ` : ''}${describeFailure(failed)}`)] : []),
    ...result.troubles.map((trouble) => say(trouble)),
    ...(result.stubChanges ? [say(result.stubChanges.summary)] : []),
    [...lines, ...gradeLines(grade, mend).map((line) => say(line))].join('\n'),
  ].join('\n\n');
  const unfolded = (step: ReviewedStep) => {
    const mistake = suspects.includes(step) ? step.mistake : undefined;
    const head = [
      colour.bold(say(titleOf(step))),
      ...(mistake ? [say(`This is a known mistake (at ›): ${mistake.title}.`, '   ')] : []),
    ].join('\n');
    const layout = { ...view, pointed: mistake?.lines ?? [] };
    return `${head}\n${sideBySide(inFileOrder(step.rows), layout)}`;
  };
  // Of a group, only the likeliest step is unfolded. The first step to look at is printed last, so that it's still on
  // the screen if the others scroll away.
  const standsForGroup = (step: ReviewedStep) =>
    groupOf(step) !== groupOf(first) &&
    suspects.find((it) => groupOf(it) === groupOf(step)) === step;
  const alsoBlamed = suspects
    .filter((step) => wrong.includes(step) || (mend && (!groupOf(step) || standsForGroup(step))))
    .filter((step) => step !== first);
  const blamed = first ? [...alsoBlamed.toReversed(), first] : [];
  return [...(view.all ? shown : blamed).map(unfolded), summary].join('\n\n');
}

/** `faultCount` is the number of places in which the attempt is known to have a fault. */
function describeGroup(group: readonly ReviewedStep[], faultCount: number): string {
  const numbers = group.map(({ number }) => number);
  const [from = 0, to = 0] = [numbers[0], numbers.at(-1)];
  const isRange = numbers.length > 2 && to - from === numbers.length - 1;
  const steps = isRange ? `steps ${from} to ${to}` : nameSteps(group, Infinity).toLowerCase();
  return `✗ ${faultCount > 1 ? 'One' : 'The'} fault is in ${steps}, which share fields, so we can only test them together.`;
}

function describeReset({ field, addedIn }: MissingReset): string {
  return `It resets other fields, but no step seems to reset ${field}, which step ${addedIn} adds to.`;
}

/** `Step 2` or `Steps 1, 2 and 4`. A number above `stepCount` stands for the code outside the steps. */
function nameSteps(steps: readonly ReviewedStep[], stepCount: number): string {
  const numbered = steps.filter(({ number }) => number <= stepCount).length;
  if (numbered === 0) return 'The code outside the steps';
  const names = steps.map(({ number }) =>
    number <= stepCount ? String(number) : 'the code outside the steps',
  );
  return `${numbered === 1 ? 'Step' : 'Steps'} ${new Intl.ListFormat('en-GB').format(names)}`;
}

/** Whether a red guarantee threw in this step, or needs no other step that differs from the solution. */
function isConvicted(step: ReviewedStep, all: readonly ReviewedStep[]): boolean {
  return step.red.some(
    (check) =>
      step.rows.some(({ theirs }) => theirs && theirs.number === check.line) ||
      all.every((other) => other === step || other.state === 'same' || !other.red.includes(check)),
  );
}

/** Longer lines of text are hard to read. */
const PROSE_COLUMNS = 100;
