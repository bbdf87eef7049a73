import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findExercise } from '../exercises/catalog.ts';
import { findMistake, knownMistakes } from '../exercises/known-mistakes.ts';
import { withMistake } from './run-mistake.ts';
import { type ExerciseResult, run } from './run.ts';
import { folderWith } from '../../apps/grade/sample-files.ts';

async function judged(number: string, code: string, only?: string): Promise<ExerciseResult> {
  const exercise = findExercise(number);
  const from = folderWith({ [`${exercise.id}/${exercise.file}`]: code });
  return (await run([exercise], { from, only }))[0] as ExerciseResult;
}

async function wrong(number: string, title: string): Promise<string> {
  const exercise = findExercise(number);
  return withMistake(exercise, await findMistake(exercise, title));
}

/** Paxos with something else in the place of its last step. */
function unfinished(code: string, body: string): string {
  const last = /(?<=\n {2}override timeout\(.*\n)[^]*?(?=\n {2}\})/;
  expect(code).toMatch(last);
  return `import { todo } from '#harness';${code.replace(last, body)}`;
}

const PAXOS = readFileSync(findExercise('05').solution, 'utf8');
const TODO = "todo('6', 'try again');";

test('a safe Paxos without its last step has the same mark with and without the placeholder', async () => {
  expect((await judged('05', unfinished(PAXOS, TODO))).points).toBe(90);
  expect((await judged('05', unfinished(PAXOS, ''))).points).toBe(90);
});

test("a placeholder doesn't hide that a Paxos is unsafe", async () => {
  const code = unfinished(await wrong('05', 'takes the first value that it hears of'), TODO);
  const { unsafe, guarantees } = await judged('05', code);
  // The guarantee that states this invariant is still to do, so the label names one whose row is red.
  const named = guarantees.find(({ id }) => id === unsafe);
  expect(named).toMatchObject({ verdict: 'violated', broke: 'p2c' });
});

test.each([
  ['05', 'takes the first value that it hears of', 'agreement', 'invariant failed: Both'],
  ['05', 'does not flush', 'agreement', 'invariant failed: Both'],
  ['06', 'votes first and saves it later', 'election-safety', 'had already voted for'],
])('%s, %s: %s has a counterexample of its own, also alone', async (number, title, id, words) => {
  const { guarantees } = await judged(number, await wrong(number, title), id);
  expect(guarantees).toMatchObject([{ id, verdict: 'violated' }]);
  expect(guarantees[0]?.story).toContain(words);
  expect(guarantees[0]?.story).not.toContain('from only');
});

test('a Paxos that learns after one vote is unsafe, although its last step is missing', async () => {
  const hasty = PAXOS.replace('// Step 5', 'return this.learn(value); //');
  expect((await judged('05', unfinished(hasty, TODO))).unsafe).toBe('one-voice-each');
});

test('a Paxos that proposes rightly has points for that, before it learns anything', async () => {
  const code = PAXOS.replace('// Step 5', "return todo('5', 'learn'); //");
  expect((await judged('05', unfinished(code, TODO))).points).toBe(65);
});

test.each([
  ['waits for up to half a second', ['election-timer']],
  ["steps down but doesn't wait for a leader", ['steps-down']],
])('an election that %s is safe, and only loses %j', async (title, lost) => {
  const { unsafe, guarantees } = await judged('06', await wrong('06', title));
  expect(unsafe).toBeUndefined();
  expect(guarantees.filter(({ points }) => points === 0).map(({ id }) => id)).toEqual(lost);
});

test('Math.ceil(n / 2) is unsafe, but no blank page', async () => {
  expect(await judged('00', await wrong('00', 'rounds half up'))).toMatchObject({
    points: 35,
    unsafe: 'true-outcome',
  });
});

const falseAlarms = (await knownMistakes(findExercise('15'))).filter(
  ({ breaks }) => breaks === 'no-false-alarm',
);

test.each(falseAlarms)(
  'a test that $title refuses a right program, and gets 0',
  async ({ title }) => {
    expect((await judged('15', await wrong('15', title))).points).toBe(0);
  },
);
