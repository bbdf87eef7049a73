import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { copyCheckout } from './copied-checkout.ts';

// Does what "Your first property test" says.

const kata = copyCheckout();
afterAll(() => kata.remove());
const [, code = '', command = ''] =
  /```ts\n(.*?)```.*?```sh\nnpm (.*?)\n/s.exec(kata.read('exercises/PROPERTY-TEST.md')) ?? [];

function tested(text: string) {
  writeFileSync(join(kata.root, 'exercises/02-quorum-reads/mine.test.ts'), text);
  return kata.told(...command.split(' '), '--from', 'solutions');
}

test('it finds the bug in a green answer, and shows the assertion and the run', () => {
  const line = code.split('\n').findIndex((each) => each.includes('expect(')) + 1;
  const { said, exitCode } = tested(code);
  expect(said).toMatch(
    new RegExp(
      `bob's second read.*Counterexample.*mine\\.test\\.ts:${line} .*gets 'new'.*gets null`,
    ),
  );
  expect(exitCode).toBe(1);
});

test.each([
  ['R: 2', 'R: 3'],
  ["'alice', 'bob'", "'bob'"],
])('it passes if %s becomes %s', (from, to) => {
  expect(tested(code.replace(from, to)).exitCode).toBe(0);
});
