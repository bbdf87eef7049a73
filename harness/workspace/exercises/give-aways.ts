// Finds out whether a hand-out would give an answer away, because one exercise's code contains a part of another's
// solution. Like a plagiarism checker, it compares the short sequences of tokens that the files share.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { numberOf } from './catalog.ts';
import type { Module } from './course.ts';

/**
 * A sentence for each graded exercise whose answer is partly in another one's folder.
 *
 * @param stubs the exercises of the hand-out, each with the code that people begin with
 * @param handedOut the ids of the exercises that people have already, and whose give-aways are therefore no news
 */
export function giveAways(
  stubs: ReadonlyMap<Module, string>,
  handedOut: readonly string[],
): readonly string[] {
  const given = [...stubs].map(([each, stub]) => {
    const folder = dirname(each.stub);
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
    const others = files.filter((file) => file.endsWith('.ts') && file !== each.file);
    const code = others.map((file) => readFileSync(join(folder, file), 'utf8'));
    return [each, phrasesIn([stub, ...code].join('\n'))] as const;
  });
  return [...stubs].flatMap(([graded, stubCode]) => {
    if (graded.weight === 0 || !existsSync(graded.solution)) return [];
    const stub = phrasesIn(stubCode);
    const solution = phrasesIn(readFileSync(graded.solution, 'utf8'));
    const answer = [...solution].filter((phrase) => !stub.has(phrase));
    return given.flatMap(([other, phrases]) => {
      if ([graded, other].every(({ id }) => handedOut.includes(id))) return [];
      const share = answer.filter((phrase) => phrases.has(phrase)).length / answer.length;
      if (other === graded || !(share >= MIN_SHARE)) return [];
      const part = share > 0.5 ? 'most' : 'a part';
      return `${other.id} gives away ${part} of the answer to ${numberOf(graded)}.`;
    });
  });
}

/** All runs of a few tokens, without comments: the shingles that plagiarism checkers compare. */
function phrasesIn(code: string): ReadonlySet<string> {
  const tokens = code.replaceAll(/\/\/.*|\/\*[^]*?\*\//g, '').match(/\w+|[^\s\w;,]/g) ?? [];
  return new Set(tokens.slice(TOKENS - 1).map((_, i) => tokens.slice(i, i + TOKENS).join(' ')));
}

const TOKENS = 8;
/** Exercises that have nothing to do with each other share up to 8 % of an answer's phrases. */
const MIN_SHARE = 0.1;
