// Makes log entries fit for sentences and diagrams: shows invisible characters, and shortens what is long.

/** Shows what people would miss: invisible characters, and spaces at an end or in a row. */
export function visible(text: string): string {
  return text.replaceAll(/^ | (?= |$)/g, '␣').replaceAll(INVISIBLE, (character) => {
    const code = character.charCodeAt(0);
    // Unicode has pictures of the first 32, such as ␀ and ␍.
    return code < 32
      ? String.fromCharCode(0x2400 + code)
      : `<U+${code.toString(16).toUpperCase().padStart(4, '0')}>`;
  });
}

const INVISIBLE = /[^ -~\u00a1-\u1fff\u2010-\u2027\u2030-\ufefe\uff00-\uffff]/g;

/** An entry as a sentence names it. */
export function named(entry: string): string {
  const { length } = entry;
  return visible(length > LONG ? `${entry.slice(0, LONG / 2)}… (${length} characters)` : entry);
}

/** The names of some entries. Of many, only the first and the last ones. */
export function abridged(entries: readonly string[]): readonly string[] {
  if (entries.length <= MANY) return entries.map(named);
  const [first, last] = [entries.slice(0, 2).map(named), entries.slice(-2).map(named)];
  return [...first, `${entries.length - 4} more`, ...last];
}

/** Characters of an entry, and entries in a list, that still fit into a sentence. */
const LONG = 50;
export const MANY = 10;
