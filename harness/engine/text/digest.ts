/** A short hash of a text (FNV-1a), to notice that the text has changed. It's no protection against forgery. */
export function digestText(text: string): string {
  let hash = 0x811c9dc5;
  for (const character of text)
    hash = Math.imul(hash ^ (character.codePointAt(0) ?? 0), 0x01000193);
  return (hash >>> 0).toString(36);
}
