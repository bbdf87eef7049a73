import type { Outcome } from '../../engine/guarantee/judge.ts';

/** A sentence for each slip of a guarantee that holds. In a red one, the failure comes first. */
export function slipWarnings(outcomes: readonly Outcome[]): readonly string[] {
  const warnings = new Map<string, string[]>();
  for (const { id, verdict, slips = [] } of outcomes)
    for (const { sentence } of verdict === 'holds' ? slips : [])
      warnings.set(sentence, [...(warnings.get(sentence) ?? []), id]);
  return [...warnings].map(
    ([sentence, ids]) => `Warning: the test of ${ids.join(', ')} may miss a bug. ${sentence}`,
  );
}
