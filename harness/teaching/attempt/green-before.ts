// Remembers which guarantees were green before later steps were written. If one of them turns red, people reopen the
// steps that it lists, although those were right. So the screen tells them to look at what they've changed since.
import type { Outcome } from '../guarantee/judge.ts';
import { type StepProgress, stepsNamed } from '../marking/mark.ts';

/** By a guarantee's id: the later steps without which it was green, and which aren't finished yet. */
export type GreenBefore = Readonly<Record<string, readonly number[]>>;

/** Adds the verdicts of all guarantees for one version of the code. */
export function updateGreenBefore(
  known: GreenBefore,
  outcomes: readonly Pick<Outcome, 'id' | 'verdict'>[],
  { written, needs }: StepProgress,
): GreenBefore {
  const lastStepOf = (id: string) => stepsNamed(needs[id], written.length).at(-1) ?? 0;
  const isFinished = (step: number) => {
    const due = outcomes.filter(({ id }) => lastStepOf(id) <= step);
    const isTested = due.some(({ id }) => lastStepOf(id) === step);
    return isTested && due.every(({ verdict }) => verdict === 'holds');
  };
  const finished = stepsNamed('all', written.length).findLast(isFinished) ?? 0;
  const stepsOf = ({ id, verdict }: Pick<Outcome, 'id' | 'verdict'>) =>
    stepsNamed('all', written.length).filter((step) =>
      // What's red while a step is still unwritten wasn't broken by that step.
      written[step - 1]
        ? step > finished && known[id]?.includes(step)
        : verdict === 'holds' && step > lastStepOf(id),
    );
  const all = outcomes.map((each) => [each.id, stepsOf(each)] as const);
  return Object.fromEntries(all.filter(([, steps]) => steps.length > 0));
}

/** The sentence for a red guarantee, if it was green before a step that's written now. */
export function greenBeforeSentence(
  steps: readonly number[] = [],
  written: StepProgress['written'],
): string | undefined {
  const step = steps.find((each) => written[each - 1]);
  if (step === undefined) return undefined;
  return `This was green before you wrote step ${step}. Look at what you've changed since.`;
}
