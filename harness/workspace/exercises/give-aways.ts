// Warns an instructor if a hand-out gives an answer away, because one exercise's code contains a part of another's
// solution. Like a plagiarism checker, it compares the short sequences of tokens that the files share.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { numberOf } from './catalog.ts';
import type { Module } from './course.ts';

/** A sentence for each graded exercise whose answer is partly in another one's folder of this hand-out. */
export function giveAways(handOut: string, modules: readonly Module[]): readonly string[] {
  const given = modules.map((each) => {
    const folder = join(handOut, each.folder);
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
    const code = files.filter((file) => file.endsWith('.ts'));
    return [each, phrasesIn(code.map((file) => join(folder, file)))] as const;
  });
  return modules.flatMap((graded) => {
    if (graded.weight === 0 || !existsSync(graded.solution)) return [];
    const stub = phrasesIn([join(handOut, graded.folder, graded.file)]);
    const answer = [...phrasesIn([graded.solution])].filter((phrase) => !stub.has(phrase));
    return given.flatMap(([other, phrases]) => {
      const share = answer.filter((phrase) => phrases.has(phrase)).length / answer.length;
      if (other === graded || !(share >= MIN_SHARE)) return [];
      const part = share > 0.5 ? 'most' : 'a part';
      return `${other.id} gives away ${part} of the answer to ${numberOf(graded)}.`;
    });
  });
}

/** All runs of a few tokens, without comments: the shingles that plagiarism checkers compare. */
function phrasesIn(files: readonly string[]): ReadonlySet<string> {
  const code = files.map((file) => readFileSync(file, 'utf8')).join('\n');
  const tokens = code.replaceAll(/\/\/.*|\/\*[^]*?\*\//g, '').match(/\w+|[^\s\w;,]/g) ?? [];
  return new Set(tokens.slice(TOKENS - 1).map((_, i) => tokens.slice(i, i + TOKENS).join(' ')));
}

const TOKENS = 8;
/** Exercises that have nothing to do with each other share up to 8 % of an answer's phrases. */
const MIN_SHARE = 0.1;
