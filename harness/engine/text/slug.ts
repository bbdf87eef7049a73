/** A text as lower-case words with hyphens, which survives in a link: `s1-s2-requestvote` for "s1 → s2 RequestVote". */
export function slugOf(text: string): string {
  return (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).join('-');
}
