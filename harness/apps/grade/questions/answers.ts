// When grading can't tell which file counts or whose it is, it writes a question with lettered candidates to a
// spreadsheet, where the instructor answers it. In a later run, each row finds its
// question again by a key, which is a hash of the files that the question was about.
import { createHash } from 'node:crypto';
import type { Exercise } from '../../../workspace/exercises/catalog.ts';
import { withoutGuessMarks } from '../hand-ins/guessed-names.ts';

/** The letter that the instructor has chosen, as an index from 0, and the text behind it in that row. */
export interface ChosenCandidate {
  readonly index: number;
  readonly candidate: string;
  /** Set if the instructor wasn't asked, because no other answer makes sense. */
  readonly isObvious?: true;
}

/** The instructor's choices, by the key of their question. */
export type ChosenCandidates = ReadonlyMap<string, ChosenCandidate>;

/** What the key of a row stands for. */
export interface QuestionSubject {
  /** Undefined if the question is whose a hand-in is. */
  readonly exercise?: Exercise;
  readonly people: readonly { readonly checkout: string; readonly name: string }[];
  /** Whether candidate A is no attempt at all. Choosing that gives the mark 0. */
  readonly isMissing?: boolean;
  /** The number of candidates that a letter can choose. */
  readonly candidates?: number;
}

/** A question's key. It changes with anything that the question is about, so an old answer never settles a new hand-in. */
export function questionKey(parts: readonly (string | Buffer)[]): string {
  const hash = createHash('sha256');
  // The marks after a name's guessed letters are only for people, and mustn't change the keys in a stored table.
  for (const part of parts.map((it) => (typeof it === 'string' ? withoutGuessMarks(it) : it)))
    hash.update(`${part.length}:`).update(part);
  // The letter keeps a spreadsheet from reading 12e4 as a number.
  return `q${hash.digest('hex').slice(0, 12)}`;
}

export function letterAt(index: number): string {
  return String.fromCharCode(65 + index);
}

/** The candidate that a letter chooses among lines such as `B: …`. Undefined unless `mark` is the letter of one. */
export function findChosen(mark: string, lines: readonly string[]): ChosenCandidate | undefined {
  const letter = mark.toUpperCase();
  const line = /^[A-Z]$/.test(letter) && lines.find((each) => each.startsWith(`${letter}: `));
  return line
    ? { index: letter.charCodeAt(0) - 65, candidate: line.slice('A: '.length) }
    : undefined;
}
