import { afterAll, expect, test } from 'vitest';
import { copyCheckout } from '../copied-checkout.ts';
import { terminal } from '../terminal.ts';
import { hasTmux } from '../../verify/installed.ts';

// Does what "Your first property test" says.

const kata = copyCheckout();
afterAll(() => kata.remove());
const [, code = '', command = ''] =
  /```ts\n(.*?)```.*?```sh\nnpm (.*?)\n/s.exec(kata.read('docs/property-test.md')) ?? [];

const MINE = 'exercises/02-quorum-reads/mine.test.ts';
const tested = () => kata.told(...command.split(' '), '--from', 'solutions');

test('it finds a new-old inversion in a green answer, and shows the sentence and the whole run', async () => {
  kata.write(MINE, code);
  const { said, exitCode } = await tested();
  expect(said).toMatch(
    /bob read 'new', and then null.*Counterexample.*writes x.*gets 'new'.*×.*gets null/,
  );
  expect(said).toMatch(/fetched request=1 key=x.*version=0\.nobody.*value=null/);
  expect(said).not.toContain('left out');
  expect(exitCode).toBe(1);
});

test.skipIf(!hasTmux())("a window of 100 by 30 doesn't fold Alice's write away", async () => {
  kata.write(MINE, code);
  const window = terminal(`npm ${command} -- --from solutions`, {
    columns: 100,
    rows: 30,
    cwd: kata.root,
  });
  await window.says('it ended with 1');
  expect(window.shown()).toContain('writes x');
});

test.each([
  ['R: 2', 'R: 3'],
  ["['lose']", '[]'],
])('it passes if %s becomes %s', async (from, to) => {
  // In the given test file, it runs without vitest.
  kata.writeForTest('exercises/02-quorum-reads/quorum-reads.test.ts', code.replace(from, to));
  const { said, exitCode } = await tested();
  expect(said).toContain('✓ never-goes-back');
  expect(exitCode).toBe(0);
});
