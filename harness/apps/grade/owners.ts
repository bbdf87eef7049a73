// Whose a hand-in is, if the class list doesn't settle that.
import { foreignAttempt } from '../../workspace/runner/load-result.ts';
import { keyOf } from './answers.ts';
import { pathOf } from './left-out.ts';
import type { Student } from './roster.ts';
import type { Work } from './work.ts';

/** Its letters stand for the students, and the letter after them for nobody. */
export interface OwnerQuestion {
  readonly key: string;
  readonly path: string;
  readonly text: string;
  readonly students: readonly Student[];
}

export function ownerQuestion(
  { way, attempts, submitter }: Work,
  text: string,
  students: readonly Student[],
): OwnerQuestion {
  const codes = attempts.map(({ path }) => JSON.stringify(foreignAttempt(path)));
  const names = students.map(({ name, id }) => `${name} ${id}`);
  const key = keyOf([way.slice(1).join('/') || way[0], submitter?.name ?? '', ...codes, ...names]);
  return { key, path: pathOf(way), text, students };
}

/** The likeliest owners of a hand-in that fits nobody: students with a similar name, and those who have no hand-in. */
export function likelyOwners(
  { way, submitter, upload }: Work,
  students: readonly Student[],
  hasHandIn: (student: Student) => boolean,
): readonly Student[] {
  const own = trigramsOf(
    submitter ? `${submitter.name} ${submitter.email}` : (upload?.name ?? way.slice(1).join(' ')),
  );
  const likeness = ({ name }: Student) => [...trigramsOf(name)].filter((it) => own.has(it)).length;
  return students
    .filter((student) => !hasHandIn(student) || likeness(student) >= MIN_LIKENESS)
    .toSorted((a, b) => likeness(b) - likeness(a))
    .slice(0, MAX_OWNERS);
}

function trigramsOf(text: string): ReadonlySet<string> {
  const words = text
    .normalize('NFD')
    .toLowerCase()
    .replaceAll(/\p{M}/gu, '')
    .match(/\p{L}+/gu);
  const inWord = (word: string) =>
    Array.from({ length: word.length - 2 }, (_, at) => word.slice(at, at + 3));
  return new Set(words?.flatMap(inWord));
}

/** A word of four letters in common. */
const MIN_LIKENESS = 2;
const MAX_OWNERS = 12;
