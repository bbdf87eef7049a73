/** The one edit that turns a text into another: what lies between `from` and `to` gives way to `insert`. */
export function findChangedRange(before: string, after: string) {
  const shorter = Math.min(before.length, after.length);
  let from = 0;
  while (from < shorter && before[from] === after[from]) from++;
  let sameEnd = 0;
  while (from + sameEnd < shorter && before.at(-1 - sameEnd) === after.at(-1 - sameEnd)) sameEnd++;
  return { from, to: before.length - sameEnd, insert: after.slice(from, after.length - sameEnd) };
}
