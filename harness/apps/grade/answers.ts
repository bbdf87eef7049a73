// How a row of the questions file finds its question again in a later run.
import { createHash } from 'node:crypto';

/** The letter that the instructor has chosen for a question's key, as an index from 0. */
export type Answers = ReadonlyMap<string, number>;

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

/** Undefined unless the cell is one letter. */
export function indexOfLetter(cell: string): number | undefined {
  return /^[a-z]$/i.test(cell) ? cell.toUpperCase().charCodeAt(0) - 65 : undefined;
}
