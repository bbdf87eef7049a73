import { expect, test } from 'vitest';
import { stubOf } from './stub-of.ts';

const solution = `const LIMIT = 3;
const STEP = 1;

/** Only the answer needs it. */
function capped(n: number): number {
  return Math.min(n, LIMIT);
}

export class Counter {
  /** How far it is. */
  private n = 0;
  state = {
    step: STEP,
    seen: [], // private
  };

  /** TODO 1: counts. */
  count(): number {
    this.tell();
    // Step 1: count, but don't overdo it
    // A comment of the answer.
    this.n = capped(this.n + 1);
    return this.save();
  }

  tell(): void {}

  save(): number {
    return 1;
  }
}
`;

test('a stub has what is given, and nothing that only the answer uses', async () => {
  expect((await stubOf(solution)).code).toBe(`import { todo } from '#harness';

const STEP = 1;

export class Counter {
  state = {
    step: STEP,
  };

  /** TODO 1: counts. */
  count(): number {
    this.tell();
    return todo('1', "count, but don't overdo it");
  }

  tell(): void {}

  save(): number {
    return 1;
  }
}
`);
});

test('a method that may lack its private is pointed out', async () => {
  expect((await stubOf(solution)).unused).toEqual(['save']);
});

test('a solution without a step never becomes the stub', async () => {
  await expect(stubOf(solution.replace('Step 1', 'step one'))).rejects.toThrow('It has no step');
});

test.for([
  'export function more() {\n  // Step 1a: add\n  return 1;\n}',
  'export function more() {\n  // step 2: add\n  return 1;\n}',
  'export function more() {\n  // Step 2\n  return 1;\n}',
  '// Step 2: add\nexport function more() {\n  return 1;\n}',
])('a step that would keep its answer is refused: %j', async (more) => {
  await expect(stubOf(solution + more)).rejects.toThrow(/in line \d+ would leave its answer/);
});

test.for([
  ['if (n) {', '}'],
  ['switch (n) { case 1:', '}'],
  ['while (n) {', '}'],
])('a step inside `%s` is refused with its line', async ([opening, closing]) => {
  const code = `export function f(n) {\n${opening}\n// Step 1: add\nreturn 1;\n${closing}\n}`;
  await expect(stubOf(code)).rejects.toThrow('Step 1 in line 3 is inside a branch');
});

test('given code that uses a private member of its own class is refused with its line', async () => {
  await expect(stubOf(solution.replace('this.tell();', 'this.n++;'))).rejects.toThrow(
    'Line 19 stays in the stub, but `this.n` is private',
  );
  const other = 'export class Other { n = 0; next = () => this.n++; }';
  expect((await stubOf(solution + other)).code).toContain('this.n++');
});
