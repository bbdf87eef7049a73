// Makes log entries fit for sentences and diagrams: shows invisible characters, and shortens what is long.

/** Shows what people would miss: invisible characters, and spaces at an end or in a row. */
export function visible(text: string): string {
  return text.replaceAll(/^ | (?= |$)/g, '␣').replaceAll(INVISIBLE, (character) => {
    const code = character.charCodeAt(0);
    return code < CONTROL_CHARACTERS
      ? String.fromCharCode(FIRST_CONTROL_PICTURE + code)
      : `<U+${code.toString(16).toUpperCase().padStart(4, '0')}>`;
  });
}

/** Unicode has a picture of each of its first 32 characters, such as ␀ and ␍. */
const CONTROL_CHARACTERS = 32;
const FIRST_CONTROL_PICTURE = 0x2400;

/** Control characters, unusual spaces, zero-width and direction marks, and the byte order mark. */
const INVISIBLE = /[^ -~\u00a1-\u1fff\u2010-\u2027\u2030-\ufefe\uff00-\uffff]/g;

/** An entry as a sentence names it. */
export function named(entry: string): string {
  const { length } = entry;
  return visible(
    length > MAX_SHOWN_LENGTH
      ? `${entry.slice(0, MAX_SHOWN_LENGTH / 2)}… (${length} characters)`
      : entry,
  );
}

/** The names of some entries. Of many, only the first and the last ones. */
export function abridged(entries: readonly string[]): readonly string[] {
  if (entries.length <= MANY) return entries.map(named);
  const [first, last] = [entries.slice(0, 2).map(named), entries.slice(-2).map(named)];
  return [...first, `${entries.length - 4} more`, ...last];
}

/** The most characters of an entry that fit into a sentence. */
const MAX_SHOWN_LENGTH = 50;
/** The most entries that a sentence lists. */
export const MANY = 10;
