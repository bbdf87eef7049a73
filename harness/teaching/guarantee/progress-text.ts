/** Says which guarantee, or which level of a project, is being judged. `nth` counts from 0. */
export function progressText(
  noun: 'guarantee' | 'level',
  ids: readonly string[],
  nth: number,
): string {
  return `Testing ${noun} ${nth + 1} of ${ids.length}, ${ids[nth]}`;
}
