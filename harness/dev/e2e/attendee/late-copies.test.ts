import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { remove } from '../../../base/platform/files.js';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { parseReport } from '../clock-attempts.ts';
import { copyCheckout } from '../copied-checkout.ts';

// Does what the lesson of exercise 12 says in its optional part, with the code that it shows there.

const kata = copyCheckout();
afterAll(() => kata.remove());
const { id, folder, file } = findExercise('12');
const givenTests = `${folder}/${file.replace(/ts$/, 'test.ts')}`;
const solution = kata.read('solutions', id, file);
const [, command = '', ownTest = '', signature = ''] =
  /## The copy that comes too late.*?`npm (.*?)`.*?```ts\n(.*?)```.*?```ts\n(.*?)```/s.exec(
    kata.read(folder, 'README.md'),
  ) ?? [];

/** The solution, which refuses an unknown request if `isRefused`, and saves `time` with each reply. */
function repaired(isRefused: string, time = 'at'): string {
  return solution
    .replace(/handle\(\{.*\n/, signature)
    .replace('const reply =', `if (${isRefused}) return 'too late';\n    const reply =`)
    .replace('{ reply, at }', `{ reply, at: ${time} }`);
}

function addOwnTest(): void {
  const path = `${folder}/mine.test.ts`;
  kata.write(path, ownTest);
  onTestFinished(() => remove(join(kata.root, path)));
}

const IS_OLD = 'at - firstTry > sessionMs';

test('the optional part only runs for those who ask for it', async () => {
  kata.write(`${folder}/${file}`, solution);
  const { said, exitCode } = await kata.told('test', '12');
  expect(said).not.toContain('never-twice');
  expect(exitCode).toBe(0);
});

test("the lesson's command shows that a bank that refuses nothing fails", async () => {
  kata.write(`${folder}/${file}`, solution);
  addOwnTest();
  const { said, exitCode } = await kata.told(...command.split(' '));
  expect(said).toContain("twice for alice's request 1");
  expect(exitCode).toBe(1);
});

test('a bank that also forgets by the first try passes, and keeps its points', async () => {
  kata.write(`${folder}/${file}`, repaired(IS_OLD, 'firstTry'));
  addOwnTest();
  const { said, exitCode } = await kata.told('test', '12');
  expect(said).toContain('✓ never-twice');
  expect(said).toContain('100 of 100 points');
  expect(exitCode).toBe(0);
});

// The other banks find the lesson's code in the given test file, where it runs without vitest.

test('so does one that refuses a first try from the future', async () => {
  kata.write(`${folder}/${file}`, repaired(`${IS_OLD} || firstTry > at`));
  kata.writeForTest(givenTests, kata.read(givenTests) + ownTest);
  const { said, exitCode } = await kata.told('test', '12');
  expect(said).toContain('✓ never-twice');
  expect(said).toContain('100 of 100 points');
  expect(exitCode).toBe(0);
});

test.for([
  ['refuses an old first try', repaired(IS_OLD), "bob's clock is 2000 ms fast"],
  [
    'allows a clock to be a second fast',
    repaired('Math.abs(at - firstTry) > sessionMs'),
    "twice for bob's request 1",
  ],
  ['refuses everything', repaired('true'), "although alice's clock is right"],
  [
    'adds before it refuses',
    repaired(`${IS_OLD} && this.add(command)`),
    "replied 'too late' to alice's request 1, but added its 10",
  ],
  [
    'answers a late copy with 0',
    repaired(IS_OLD).replace("'too late'", '0'),
    'The first time, the reply was 10',
  ],
] as const)('a bank that %s fails', async ([, code, sentence]) => {
  kata.write(`${folder}/${file}`, code);
  kata.writeForTest(givenTests, ownTest);
  const { exitCode, report } = parseReport(await kata.told('test', '12', '--json'));
  expect(report.exercises[0]?.guarantees[0]?.story.replaceAll(/\s+/g, ' ')).toContain(sentence);
  expect(exitCode).toBe(1);
});
