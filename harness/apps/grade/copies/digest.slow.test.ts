import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { splitSolution } from '../../../dev/checks/split-solutions.ts';
import { blankTokens } from '../../../teaching/attempt/odd-characters.ts';
import { joinFiles } from '../../../teaching/attempt/own-files.ts';
import { applyMistake } from '../../../teaching/mutation-testing/mistakes.ts';
import { exercises, findExercise } from '../../../workspace/exercises/catalog.ts';
import { knownMistakes } from '../../../workspace/exercises/known-mistakes.ts';
import { rightAnswers } from '../../../workspace/exercises/right-answers.ts';
import { solutionOf } from '../../../workspace/exercises/solution.ts';
import { digestCode, digestInAnyFiles, stepsLikeSolution } from './digest.ts';

describe.each(exercises())('$id', (exercise) => {
  const solution = solutionOf(exercise);
  const digest = digestCode(solution);

  test("what catch-up writes has the digest of the solution's file", () => {
    expect(digestCode(readFileSync(exercise.solution, 'utf8'))).toBe(digest);
  });

  test('so has the solution with any one of its variables, fields or helpers renamed', () => {
    const source = blankTokens(readFileSync(exercise.solution, 'utf8'), ['comment', 'string']);
    const bare = blankTokens(solution, ['comment', 'string']);
    const renamed = (name = '') =>
      solution.replaceAll(new RegExp(`\\b${name}\\b`, 'g'), (all, at: number) =>
        bare[at] === ' ' ? all : 'aNameOfMyOwn',
      );
    const names = [...source.matchAll(/(?:const|let|function|private(?: readonly)?) (\w+)\b/g)].map(
      ([, name]) => name,
    );
    // A name that's also a property would be renamed in places that belong to others, such as `this.now`.
    const own = names.filter((name) => !new RegExp(`(?<!this|\\.\\.)\\.${name}\\b`).test(source));
    const others = own.filter((name) => name !== 'now' && digestCode(renamed(name)) !== digest);
    expect(own).not.toEqual([]);
    expect(others).toEqual([]);
  });

  test('other right answers and known mistakes have other digests', async () => {
    const [, ...right] = await rightAnswers(exercise);
    const wrong = (await knownMistakes(exercise)).map((each) => ({
      ...each,
      code: applyMistake(solution, each),
    }));
    const inAnyFiles = digestInAnyFiles(solution);
    const same = [...right, ...wrong].filter(
      ({ code }) => digestCode(code) === digest || digestInAnyFiles(code) === inAnyFiles,
    );
    expect(same.map(({ title }) => title)).toEqual([]);
  });
});

test.for(['05', '22'] as const)('the solution of %s is found in three files', (number) => {
  const exercise = findExercise(number);
  const code = joinFiles([...splitSolution(number)].map(([name, own]) => ({ name, code: own })));
  expect(digestInAnyFiles(code)).toBe(digestInAnyFiles(solutionOf(exercise)));
  expect(stepsLikeSolution(exercise, code)).toEqual(exercise.steps.map(() => true));
});

test.each([
  ['function f(ballot) { return { ballot }; }', 'function f(b) {\n  return { ballot: b }\n}'],
  ['function f(a) { g(a); }\nfunction g(a) {}', 'function f(x) { g(x); }\nfunction g(y) {}'],
  [
    "class A {\n private n = 'one';\n f() { this.n; }\n}",
    'class A {\n #m = "two"\n f() { this.#m }\n}',
  ],
])('%j is a copy of %j', (one, other) => {
  expect(digestCode(one)).toBe(digestCode(other));
});
