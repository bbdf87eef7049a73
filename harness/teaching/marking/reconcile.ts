// Makes the verdicts of an exercise's guarantees (its tested properties) agree with each other. Each is judged by its
// own runs, so one may pass by luck although another one's counterexample refutes it.
import { type Finding, report, type ReportFormat } from '../../engine/counterexample/report.ts';
import type { Outcome } from '../guarantee/judge.ts';
import { earnsNothing, hasPartialCredit, partialCreditOf, passes } from './marking.ts';
import { failureFactsOf } from '../../engine/counterexample/failure-facts.ts';

/**
 * Revokes the pass or the points of a guarantee in these cases, and returns all other outcomes as the same objects:
 *
 * - It's violated if its invariant broke in another guarantee's run, or if that has a counterexample for it
 *   (`consequence`).
 * - It's not decided if one of its premises (`restsOn`) is violated or stuck.
 * - It's not decided if a premise that all other guarantees share fails to pass, for whatever reason.
 * - It loses its partial credit if one of its premises earns nothing.
 */
export function reconcileOutcomes(
  outcomes: readonly Outcome[],
  reportFormat?: ReportFormat,
): readonly Outcome[] {
  const revokePass = (outcome: Outcome, other: Outcome, how: Finding['how'], sentence: string) => {
    const { id, promise } = outcome;
    const told = report({ id, promise, sentence, how, marks: [], schedule: [] }, reportFormat);
    const points = partialCreditOf(outcome);
    // A guarantee that's still to do stays so. It only loses its points.
    if (outcome.verdict === 'to do') return { ...outcome, points };
    return { ...outcome, ...told, verdict: how, points, shownBy: other.id } as Outcome;
  };

  // Several guarantees may be about one rule, each in other situations. If one of them is red, a run that has left the rule
  // out has nothing to add.
  const isShown = (rule?: string) =>
    rule !== undefined && outcomes.some(({ broke, brokeRule }) => (broke ?? brokeRule) === rule);

  const afterInvariants = outcomes.map((outcome) => {
    const { invariants = [] } = outcome;
    if (!passes(outcome)) return outcome;
    const other = outcomes.find(
      ({ verdict, broke = '' }) => verdict === 'violated' && invariants.includes(broke),
    );
    if (other !== undefined) {
      const sentence = `${failureFactsOf(other).sentence} See ${other.id} for that run.`;
      return revokePass(outcome, other, 'violated', sentence);
    }
    const withFollowUp = outcomes.find(
      ({ consequence }) =>
        consequence?.id === outcome.id && !isShown(consequence.foundBy?.onlyInvariant),
    );
    if (withFollowUp === undefined || outcome.verdict !== 'holds') return outcome;
    return {
      ...outcome,
      ...withFollowUp.consequence,
      verdict: 'violated',
      points: partialCreditOf(outcome),
    } as Outcome;
  });
  const isViolated = ({ verdict, isViolation, isStuck, shownBy }: Outcome) =>
    verdict === 'violated' && (isViolation || isStuck || shownBy);
  const isPremiseOfAll = ({ id }: Outcome) =>
    outcomes.every((other) => other.id === id || other.restsOn?.includes(id));
  const failedPremises = afterInvariants.filter(
    (each) => isViolated(each) || (isPremiseOfAll(each) && !passes(each)),
  );
  const afterPremises = afterInvariants.map((outcome) => {
    const premise = failedPremises.find(({ id }) => outcome.restsOn?.includes(id));
    if (!passes(outcome) || premise === undefined) return outcome;
    const how = premise.isStuck ? 'is stuck' : 'is violated';
    const fails = premise.verdict === 'violated' ? how : "doesn't hold";
    const sentence = `no run broke it, but it rests on ${premise.id}, which ${fails}. Mend that first.`;
    return revokePass(outcome, premise, 'not decided', sentence);
  });
  return revokePartialCredit(afterPremises);
}

/**
 * Without this, a design that lacks a basic feature would collect half of every level that builds on that feature. A
 * guarantee that loses its credit may be the premise of another, so this repeats until nothing changes.
 */
function revokePartialCredit(outcomes: readonly Outcome[]): readonly Outcome[] {
  for (const [nth, outcome] of outcomes.entries()) {
    if (!hasPartialCredit(outcome)) continue;
    const premise = outcomes.find((it) => outcome.restsOn?.includes(it.id) && earnsNothing(it));
    if (premise === undefined) continue;
    const revoked = { ...outcome, points: 0, creditLostTo: premise.id };
    return revokePartialCredit(outcomes.with(nth, revoked));
  }
  return outcomes;
}
