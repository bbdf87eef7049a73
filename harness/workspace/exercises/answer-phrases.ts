// Measures how much of an exercise's answer a text has. Like a plagiarism checker, it compares phrases, which are the
// short sequences of tokens in the code, so neither a file's name nor its layout matters.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../system/paths.js';
import { type Exercise, numberOf } from './catalog.ts';
import { privatePartOf } from './private-tests.ts';

export type Phrases = ReadonlySet<string>;

/** The phrases of an exercise's solution, or of its private guarantees, which are just as secret. */
export interface Answer {
  readonly exercise: Exercise;
  /** As in "it has most of the solution of 01". */
  readonly title: string;
  readonly whole: Phrases;
  /** Those that aren't public anyway. */
  readonly written: Phrases;
  /** The names that any answer to the exercise exports, however it's written. */
  readonly exports: readonly string[];
}

/** Without a solution, the answer has no phrases, and no text has a part of it. */
export function readAnswer(exercise: Exercise, stub: string): Answer {
  const whole = phrasesIn(textOf(exercise.solution));
  // An instructor's exercise may still have lines of the template, which the manual shows.
  const written = whole.difference(phrasesIn(`${stub}\n${textOf(TEMPLATE)}`));
  const title = `the solution of ${numberOf(exercise)}`;
  return { exercise, title, whole, written, exports: exportsIn(stub) };
}

/** The answer to an exercise, and its private guarantees if it has some. */
export function readSecrets(exercise: Exercise, stub: string): readonly Answer[] {
  const answer = readAnswer(exercise, stub);
  const part = privatePartOf(exercise);
  if (part === undefined) return [answer];
  const whole = phrasesIn(textOf(part.test));
  const written = whole.difference(phrasesIn(textOf(exercise.test)));
  const title = `the private guarantees of ${numberOf(exercise)}`;
  return [answer, { exercise, title, whole, written, exports: [] }];
}

/** Whether some code could be handed in for the exercise. That also finds a solution whose other names were changed. */
export function hasExportsOf({ exports }: Answer, code: string): boolean {
  return exports.length > 0 && new Set(exports).isSubsetOf(new Set(exportsIn(code)));
}

function exportsIn(code: string): readonly string[] {
  return code.match(/(?<=^export (?:function|class|const) )\w+/gm) ?? [];
}

function textOf(file: string): string {
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

/** Whether these phrases have more of an answer than unrelated code would have by chance. */
export function hasPartOf(answer: Answer, phrases: Phrases): boolean {
  const shared = answer.written.intersection(phrases).size;
  const isTelling = shared >= TELLING_PHRASES && shared >= answer.written.size * A_PART;
  return isTelling || hasMostOf(answer, phrases);
}

/** A very short answer may occur in any program, so it only counts along with most of the code around it. */
export function hasMostOf({ whole, written }: Answer, phrases: Phrases): boolean {
  const hasMost = (some: Phrases) => some.intersection(phrases).size > some.size / 2;
  return hasMost(written) && (written.size >= 2 * TELLING_PHRASES || hasMost(whole));
}

/**
 * Returns a function that finds the phrases of any text that may belong to these answers. It also reads code that's
 * commented out, quoted, a part of a diff, or inside a JSON string.
 */
export function phraseFinder(answers: readonly Answer[]): (text: string) => Phrases {
  const tokens = new Set(answers.flatMap(({ whole }) => [...whole].flatMap((it) => it.split(' '))));
  return (text) => {
    const lines = text.replaceAll('\\n', '\n');
    const quoted = [...lines.matchAll(QUOTED)].map(([, line, block]) => line ?? block).join('\n');
    return phrasesIn(`${lines}\n${quoted}`, tokens);
  };
}

/** The phrases of some code, without its comments. Skipping those with a token that isn't `wanted` saves most of the time. */
function phrasesIn(code: string, wanted?: ReadonlySet<string>): Phrases {
  const tokens = code.replaceAll(/\/\/.*|\/\*[^]*?\*\//g, '').match(/\w+|[^\s\w;,]/g) ?? [];
  const phrases = new Set<string>();
  let start = 0;
  for (const [i, token] of tokens.entries()) {
    if (wanted && !wanted.has(token)) start = i + 1;
    if (i + 1 - start >= TOKENS) phrases.add(tokens.slice(i + 1 - TOKENS, i + 1).join(' '));
  }
  return phrases;
}

const TEMPLATE = join(ROOT, '.github/new-exercise/its-name.ts');
const TOKENS = 8;
/** Exercises that have nothing to do with each other share up to 8 % of an answer's phrases. */
const A_PART = 0.1;
/** About two lines of code. */
const TELLING_PHRASES = 12;
/** A line of a comment, a quotation or a diff, or a block comment that's no doc comment. */
const QUOTED = /^[ \t]*(?:\/\/|[>+])(.*)|\/\*(?!\*)([^]*?)\*\//gm;
