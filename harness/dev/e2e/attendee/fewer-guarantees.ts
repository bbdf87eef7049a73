/**
 * An exercise's test file in which only these guarantees check anything. The others pass, and keep their points. That's
 * enough for a test of what a command does with a verdict, and takes a fraction of the time.
 */
export function checkingOnly(ids: readonly string[], tests: string): string {
  const others = new RegExp(`^\\w+(?=\\(\\s+'(?!(${ids.join('|')})'))`, 'gm');
  return `${tests.replaceAll(others, 'passes')}
function passes(id, promise, { points }) {
  example(id, promise, { points, covers: {} }, () => {});
}`;
}
