// Keeps the id of a rule stable, whatever its function is called.

/**
 * Gives a rule the id that `--json` reports, and that people's own guarantees may have as a string.
 *
 * ```ts
 * const oneVotePerTerm = reportedAs('votes', () => undefined);
 * oneVotePerTerm.name; // → 'votes'
 * ```
 */
export function reportedAs<Rule extends (...args: never[]) => unknown>(
  id: string,
  rule: Rule,
): Rule {
  return Object.defineProperty(rule, 'name', { value: id });
}
