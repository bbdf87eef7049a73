// Parses `course.txt`, in which an instructor chooses exercises and their order. A line is either an exercise with its
// settings, such as `05 minutes=90 weight=2 blank`, or `cap=50`, or `include=syllabus.pdf`. People type it by hand, so
// the parser tolerates other punctuation, but refuses any word that it doesn't know.
import { posix } from 'node:path';
import { COURSE_FILE } from '../../base/hand-out-files.js';
import { UserError } from '../../base/user-error.js';
import { visible } from '../terminal/visible.ts';
import { blankOf, lacksBlank } from './blank.ts';
import { type Exercise, matchExercises } from './catalog.ts';

/** What a course file says. docs/teaching/course.md has its format. */
export interface CourseFile {
  readonly entries: readonly Entry[];
  readonly cap: number | undefined;
  readonly included: readonly string[];
}

interface Entry {
  readonly exercise: Exercise;
  readonly minutes?: number;
  readonly weight?: number;
  readonly isBlank?: boolean;
}

/** @throws UserError with the first line that's wrong */
export function readCourse(text: string, all: readonly Exercise[]): CourseFile {
  const entries: Entry[] = [];
  const included: string[] = [];
  let cap: number | undefined;
  let countsInPercent: boolean | undefined;
  for (const [i, line] of text.split('\n').entries()) {
    const wrong = (why: string) =>
      new UserError(visible(`${COURSE_FILE}, line ${i + 1}: ${why}.`), NEXT);
    const [, typedPath] = INCLUDE.exec(line) ?? [];
    if (typedPath !== undefined) {
      included.push(pathIn(typedPath, wrong));
      continue;
    }
    const [first, ...more] = wordsIn(line);
    if (first === undefined) continue;
    if (first.includes('=')) {
      if (cap !== undefined && first.startsWith('cap=')) throw wrong('there is a cap already');
      ({ cap } = settingsIn([first, ...more], ['cap'], wrong));
      continue;
    }
    const [exercise, another] = matchExercises(first, all);
    if (!exercise) throw wrong(`there is no exercise '${first}'`);
    if (another) throw wrong(`'${first}' could be ${exercise.id} or ${another.id}`);
    if (entries.some((each) => each.exercise === exercise))
      throw wrong(`${exercise.id} is in the course already`);
    const isBlank = more.includes('blank');
    if (isBlank && blankOf(exercise) === undefined) throw wrong(lacksBlank(exercise));
    // Words of its own title may follow the number. Any other word may be a second exercise, or a mistyped key.
    const words = more.filter((word) => word !== 'blank' && !isWordOfTitle(word, exercise));
    const settings = settingsIn(words, ['minutes', 'weight'], wrong);
    if (settings.weight !== 0) {
      // Beside a plain weight of 1, a weight of 50 % would count 50 times.
      const isPercent = WEIGHT_IN_PERCENT.test(line);
      countsInPercent ??= isPercent;
      if (isPercent !== countsInPercent) throw wrong('give every weight in percent, or none');
    }
    entries.push({ exercise, ...settings, ...(isBlank && { isBlank }) });
  }
  return { entries, cap, included };
}

/** A path as git spells it. It may have spaces, so it's the rest of the line, up to a comment. */
function pathIn(typed: string, wrong: (why: string) => Error): string {
  const bare = typed
    .replace(/(^|\s)#.*/, '')
    .trim()
    .replace(/^["'“‘](.*)["'”’]$/, '$1');
  const path = posix.normalize(bare.replaceAll('\\', '/')).replaceAll(/^\/|\/$/g, '');
  if (path !== '' && !/^\.\.?(\/|$)/.test(path)) return path;
  throw wrong('include needs one file or folder, from the top of the checkout, like docs/notes.md');
}

/**
 * The words of a line, without its comment. A setting is one word, whether it's typed `weight=1.5` or `Weight: 1,5`.
 */
function wordsIn(line: string): readonly string[] {
  const setting = line
    .replace(/#.*/, '')
    .replace(EXERCISE_FIRST, '$1 ')
    .replaceAll(/\s*[:=]\s*/g, '=');
  return (
    setting
      .toLowerCase()
      .replaceAll(/(?<==\d+),(?=\d)/g, '.')
      .match(/[^\s,;%]+/g) ?? []
  );
}

export function isWordOfTitle(word: string, { id, title }: Exercise): boolean {
  return piecesOf(word).every((piece) => piecesOf(`${id} ${title}`).includes(piece));
}

function piecesOf(text: string): readonly string[] {
  return text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}

function settingsIn<Key extends keyof typeof VALUES>(
  words: readonly string[],
  keys: readonly Key[],
  wrong: (why: string) => Error,
): Partial<Record<Key, number>> {
  const settings: Partial<Record<Key, number>> = {};
  for (const word of words) {
    const [, typed = '', value = ''] = /^([^=]*)=?(.*)/.exec(word) ?? [];
    const key = keys.find((each) => each === typed);
    if (key === undefined) throw wrong(`'${typed}' isn't a key here, and ${EXAMPLE}`);
    if (key in settings) throw wrong(`it says ${key} twice`);
    const [pattern, needed] = VALUES[key];
    if (!pattern.test(value)) throw wrong(`${key} has to be ${needed}, not '${value}'`);
    settings[key] = Number(value);
  }
  return settings;
}

/** `05:`, and a folder as a shell completes it: `exercises/05-single-value-paxos/`. */
const EXERCISE_FIRST = /^\s*(?:\.[\\/])?(?:exercises[\\/])?(\d[^\s\\/:=]*)[\\/]?\s*:?/;
const INCLUDE = /^\s*include\b\s*[=:]?(.*)/i;
const WEIGHT_IN_PERCENT = /^[^#]*weight\s*[:=]\s*[\d.,]+\s*%/i;
const VALUES = {
  minutes: [/^[1-9]\d{0,3}$/, 'a whole number from 1 to 9999'],
  weight: [/^(\d{1,8}|\d{0,4}\.\d+)$/, 'a number of at least 0'],
  cap: [/^(100|\d?\d)$/, 'a whole number from 0 to 100'],
} as const;
const EXAMPLE = "a line reads '05 minutes=90 weight=2 blank' or 'cap=50'";
const NEXT = 'correct that line, and run this again';
