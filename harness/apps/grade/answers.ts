// How a row of the questions file finds its question again in a later run.
import { createHash } from 'node:crypto';

/** For a question's key: the letter that the instructor has chosen, as an index from 0, and the text behind it in that row. */
export type Answers = ReadonlyMap<string, { readonly index: number; readonly candidate: string }>;

/** A question's key. It changes with anything that the question is about, so an old answer never settles a new hand-in. */
export function keyOf(parts: readonly (string | Buffer)[]): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(`${part.length}:`).update(part);
  // The letter keeps a spreadsheet from reading 12e4 as a number.
  return `q${hash.digest('hex').slice(0, 12)}`;
}

export function isKey(cell: string): boolean {
  return /^q[\da-f]{12}$/.test(cell);
}

export function letterAt(index: number): string {
  return String.fromCharCode(65 + index);
}

/** The candidate that a row's mark chooses. Undefined unless the mark is the letter of one in that row. */
export function chosenIn(cells: readonly string[], mark: string) {
  if (!/^[a-z]$/i.test(mark)) return undefined;
  const letter = mark.toUpperCase();
  const [, candidate] = new RegExp(`^${letter}: (.*)`, 'm').exec(cells.join('\n')) ?? [];
  return candidate === undefined ? undefined : { index: letter.charCodeAt(0) - 65, candidate };
}
