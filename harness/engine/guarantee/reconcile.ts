import { type Finding, report, sentenceIn, type Telling } from '../story/report.ts';
import type { Outcome } from './judge.ts';
import { partialCreditOf, passes } from './marking.ts';

/**
 * Takes the tick from each guarantee that was only lucky: its invariant broke in the run of another one, or a guarantee
 * that it rests on is violated. One that all others rest on has to hold. The other outcomes stay the same objects.
 */
export function reconciled(outcomes: readonly Outcome[], telling?: Telling): readonly Outcome[] {
  const seeing = (outcome: Outcome, other: Outcome, how: Finding['how'], sentence: string) => {
    const { id, promise } = outcome;
    const story = report({ id, promise, sentence, how, marks: [], schedule: [] }, telling);
    const points = partialCreditOf(outcome);
    // A guarantee that's still to do stays so. It only loses its points.
    if (outcome.verdict === 'to do') return { ...outcome, points };
    return { ...outcome, verdict: how, points, story, shownBy: other.id } as Outcome;
  };

  const byInvariants = outcomes.map((outcome) => {
    const { invariants = [] } = outcome;
    if (!passes(outcome)) return outcome;
    const other = outcomes.find(
      ({ verdict, broke = '' }) => verdict === 'violated' && invariants.includes(broke),
    );
    if (other !== undefined) {
      const sentence = `${sentenceIn(other.story)} See ${other.id} for that run.`;
      return seeing(outcome, other, 'violated', sentence);
    }
    const further = outcomes.find(({ consequence }) => consequence?.id === outcome.id);
    if (further === undefined || outcome.verdict !== 'holds') return outcome;
    return {
      ...outcome,
      ...further.consequence,
      verdict: 'violated',
      points: partialCreditOf(outcome),
      isViolation: true,
    } as Outcome;
  });
  const isViolated = ({ verdict, isViolation, shownBy }: Outcome) =>
    verdict === 'violated' && (isViolation || shownBy);
  const carriesAll = ({ id }: Outcome) =>
    outcomes.every((other) => other.id === id || other.restsOn?.includes(id));
  const failed = byInvariants.filter(
    (each) => isViolated(each) || (carriesAll(each) && !passes(each)),
  );
  return byInvariants.map((outcome) => {
    const premise = failed.find(({ id }) => outcome.restsOn?.includes(id));
    if (!passes(outcome) || premise === undefined) return outcome;
    const fails = premise.verdict === 'violated' ? 'is violated' : "doesn't hold";
    const sentence = `no run broke it, but it rests on ${premise.id}, which ${fails}.`;
    return seeing(outcome, premise, 'not decided', sentence);
  });
}
