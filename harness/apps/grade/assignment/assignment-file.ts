// Parses `assignment.txt`. A line is an exercise, such as `05` or `05 score=report of=20 share=25%`, or a setting such as
// `seed=4711`. People type it by hand, so the parser tolerates other punctuation, but refuses any word that it doesn't know.
import { UserError } from '../../../base/user-error.js';
import { type Exercise, exercises, matchExercises } from '../../../workspace/exercises/catalog.ts';
import { isWordOfTitle } from '../../../workspace/exercises/course-file.ts';
import type { ScoreScale } from '../judging/grade-checkout.ts';
import { QUIZ_POINTS } from '../quiz/points.ts';
import { lineError } from '../sheet.ts';
import { DEADLINE_EXAMPLE, parseDeadline } from './deadline.ts';

export interface AssignmentFile {
  readonly exercises: readonly AssignedExercise[];
  readonly seed: number | undefined;
  readonly cap: number | undefined;
  /** The title of a column in Canvas's gradebook, and the line that has it. */
  readonly column: { readonly title: string; readonly line: number } | undefined;
  /** See `parseDeadline`. */
  readonly deadline: number | undefined;
  /** What each late exercise loses, as a cell `penalty` would say it: `10%` of its maximum, or `10` points. */
  readonly latePenalty: string | undefined;
}

export interface AssignedExercise {
  readonly exercise: Exercise;
  /** How a score from outside the tests counts, if one does. */
  readonly scale: ScoreScale | undefined;
}

type Wrong = (why: string) => UserError;

/** @throws UserError with the first line that's wrong */
export function parseAssignment(file: string, text: string): AssignmentFile {
  const assigned: AssignedExercise[] = [];
  const settings = new Map<SettingName, string>();
  let column: AssignmentFile['column'];
  let deadline: number | undefined;
  let latePenalty: string | undefined;
  for (const [nth, typed] of text.split('\n').entries()) {
    const wrong: Wrong = (why) => lineError(file, nth + 1, why);
    const line = typed.normalize('NFC').replaceAll(/\s+/g, ' ').trim();
    // A title may have any sign in it, as in `Homework #1: clocks`.
    const [, title] = /^column ?[=:] ?(.*?)(?: # .*)?$/i.exec(line) ?? [];
    if (title !== undefined) {
      if (column) throw wrong('column is set twice');
      column = { title: unquoted(title), line: nth + 1 };
      continue;
    }
    const bare = line.replace(/ ?#.*/, '');
    const [, date] = DEADLINE_LINE.exec(bare) ?? [];
    if (date !== undefined) {
      if (deadline !== undefined) throw wrong('deadline is set twice');
      deadline = parseDeadline(unquoted(date), wrong);
      continue;
    }
    const [, penalty] = LATE_LINE.exec(bare) ?? [];
    if (penalty !== undefined) {
      if (latePenalty !== undefined) throw wrong('late is set twice');
      latePenalty = penaltyIn(unquoted(penalty), wrong);
      continue;
    }
    const [start = '', ...pairs] = bare.split(/(?<![\w-])([a-z][\w-]*) ?[=:]/i);
    if (start.trim() === '') {
      addSettings(settings, pairs, ['seed', 'cap'], wrong);
      continue;
    }
    const exercise = exerciseIn(start, wrong);
    if (assigned.some((each) => each.exercise.id === exercise.id))
      throw wrong(`${exercise.id} is in this assignment already`);
    assigned.push({ exercise, scale: scaleIn(pairs, wrong) });
  }
  if (assigned.length === 0)
    throw new UserError(
      `${file} names no exercise.`,
      'add a line for each, such as 05, and run this again',
    );
  return {
    exercises: assigned,
    seed: numberFor(settings, 'seed'),
    cap: numberFor(settings, 'cap'),
    column,
    deadline,
    latePenalty,
  };
}

/** A bare 0.1 may be meant as 10%, so it's refused. */
function penaltyIn(typed: string, wrong: Wrong): string {
  const [, digits = '', percent] = PENALTY.exec(typed) ?? [];
  const number = Number.parseFloat(digits.replace(',', '.'));
  if (percent ? number <= 100 : number === 0 || number >= 1)
    return `${number}${percent ? '%' : ''}`;
  throw wrong(
    `late has to be one penalty for all late work, as in 'late=10%' or 'late=5 points', not '${typed}'. Any other goes into the column 'penalty' of marks.csv`,
  );
}

/** Words of its own title may follow an exercise's number. Any other word may be a second exercise, or a mistyped setting. */
function exerciseIn(text: string, wrong: Wrong): Exercise {
  const [first = text, ...more] = text.match(/[^\s,;:]+/g) ?? [];
  const [exercise, another] = matchExercises(first, exercises());
  // Exercise 08 has `cap` in its name, so only a number names an exercise here.
  if (!exercise || !/^\d/.test(first))
    throw wrong(`'${first}' is neither an exercise's number nor a setting, and ${EXAMPLE}`);
  if (another) throw wrong(`'${first}' could be ${exercise.id} or ${another.id}`);
  const stray = more.find((word) => !isWordOfTitle(word, exercise));
  if (stray) throw wrong(`'${stray}' doesn't belong after ${first}, and ${EXAMPLE}`);
  return exercise;
}

function scaleIn(pairs: readonly string[], wrong: Wrong): ScoreScale | undefined {
  const settings = new Map<SettingName, string>();
  addSettings(settings, pairs, ['score', 'of', 'share'], wrong);
  if (settings.size === 0) return undefined;
  const name = settings.get('score');
  const isQuiz = name?.toLowerCase() === 'quiz';
  const of = numberFor(settings, 'of') ?? (isQuiz ? QUIZ_POINTS : undefined);
  const weight = numberFor(settings, 'share');
  if (name === undefined || of === undefined || weight === undefined)
    throw wrong(`a score needs its name, its maximum and its share, as in '${SCORE_EXAMPLE}'`);
  return isQuiz ? { of, weight } : { name, of, weight };
}

/** @param pairs names and values in turns */
function addSettings(
  settings: Map<SettingName, string>,
  pairs: readonly string[],
  known: readonly SettingName[],
  wrong: Wrong,
): void {
  for (let at = 0; at < pairs.length; at += 2) {
    const name = known.find((each) => each === pairs[at]?.toLowerCase());
    if (name === undefined) throw wrong(`'${pairs[at]}' isn't a setting here, and ${EXAMPLE}`);
    if (settings.has(name)) throw wrong(`${name} is set twice`);
    const value = unquoted((pairs[at + 1] ?? '').replace(/[ ,;]+$/, '').trim());
    const [pattern, needed] = VALUES[name];
    if (!pattern.test(value)) throw wrong(`${name} has to be ${needed}, not '${value}'`);
    settings.set(name, value);
  }
}

function numberFor(
  settings: ReadonlyMap<SettingName, string>,
  name: SettingName,
): number | undefined {
  const value = settings.get(name);
  return value === undefined ? undefined : Number.parseFloat(value.replace(',', '.'));
}

function unquoted(value: string): string {
  return value.replace(/^["'“„‘](.*)["'”“’]$/, '$1');
}

type SettingName = keyof typeof VALUES;

const PERCENTAGE = [/^(100|\d?\d) ?%?$/, 'a whole number from 0 to 100'] as const;
const VALUES = {
  seed: [/^-?\d{1,15}$/, 'a whole number'],
  cap: PERCENTAGE,
  score: [/^\p{L}/u, 'a name such as quiz or report'],
  of: [/^[1-9]\d*([.,]\d\d?)?$/, 'a number of at least 1'],
  share: PERCENTAGE,
} as const;
const DEADLINE_LINE = /^(?:deadline|due(?:[ _-]?date)?)(?: ?[=:] ?| )(.*)$/i;
const LATE_LINE = /^(?:late(?:[ _-]?(?:work|penalty))?|penalty)(?: ?[=:] ?| )(.*)$/i;
const PENALTY = /^[-−–]? ?(\d+(?:[.,]\d\d?)?) ?(?:(%|per ?cent)|points?|pts?\.?)?(?: off)?$/i;
export const SCORE_EXAMPLE = 'score=report of=20 share=25%';
const EXAMPLE = `a line reads '05', '05 ${SCORE_EXAMPLE}', 'column=Week 1', 'seed=4711', 'cap=50', 'late=10%' or '${DEADLINE_EXAMPLE}'`;
