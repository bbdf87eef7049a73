import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { editSolution, folder, solution } from '../../dev/e2e/clock-attempts.ts';
import { copyCheckout } from '../../dev/e2e/copied-checkout.ts';
import { findExercise } from '../exercises/catalog.ts';
import { type ExerciseResult, run } from './run.ts';
import { save } from '../system/save.ts';

// These tests are about the workers, so no verdict may come from the store.
vi.stubEnv('KATA_VERDICTS', 'off');

const clock = findExercise('01');
const TICK = 'this.time += 1;';

async function judgeOwnEvents(from: string): Promise<ExerciseResult> {
  return (await run([clock], { from, only: 'own-events' }))[0]!;
}

function verdicts({ guarantees }: ExerciseResult): Readonly<Record<string, string>> {
  return Object.fromEntries(guarantees.map(({ id, verdict }) => [id, verdict]));
}

test('code that uses up all memory costs only the guarantees that run it, in its exercise', async () => {
  const compares = 'if (a.time !== b.time)';
  // In a single expression, so that nothing but Node itself can stop it.
  const fills = 'Array.from({ length: 1e6 }, () => Array(1e6).fill(0));';
  const from = editSolution('greedy', compares, `${fills}\n  ${compares}`);
  const quorum = findExercise('00');
  save(join(from, quorum.id, quorum.file), readFileSync(quorum.solution));
  const [result, other] = (await run([clock, quorum], { from })) as [
    ExerciseResult,
    ExerciseResult,
  ];
  expect([other.points, other.of]).toEqual([100, 100]);
  expect(verdicts(result)).toEqual({
    'own-events': 'holds',
    'sending-is-an-event': 'holds',
    'no-shared-clock': 'holds',
    'letters-move-clocks': 'holds',
    'clock-condition': 'holds',
    'total-order': 'error',
  });
  const story = result.guarantees.at(-1)?.story.replace(/\s+/g, ' ');
  expect(story).toContain('This used up all memory. Look for something that keeps growing in');
  expect([result.points, result.of, result.printed]).toEqual([75, 100, []]);
});

test.each([
  [
    'a loop that fills the memory',
    TICK,
    'for (const all = []; ; ) all.push(new Uint8Array(5e7));',
    'used more than 200 MB of memory',
  ],
  [
    'a flood at the top of the file',
    'export ',
    'for (let i = 0; i < 1e6; i++) console.log(i);',
    'printed more than 20,000 lines',
  ],
])('%s is stopped at its line', async (name, before, code, sentence) => {
  const line = solution.slice(0, solution.indexOf(before)).split('\n').length;
  const from = editSolution(name.replaceAll(' ', '-'), before, `${code} ${before}`);
  const result = await judgeOwnEvents(from);
  const story = result.guarantees[0]?.story.replace(/\s+/g, ' ');
  expect(story).toContain(sentence);
  expect(story).toContain(`lamport-clock.ts:${line}:`);
});

test('a regular expression that hangs in a sandbox is stopped by its CPU time', async () => {
  const slow = String.raw`/^(\w+\s?)+$/iu.test('a'.repeat(50) + '!');`;
  const from = editSolution('hangs', TICK, `${slow} ${TICK}`);
  const [result] = await run([clock], { from, only: 'own-events', timeoutMs: 3_000 });
  expect(result?.guarantees[0]?.story).toMatch(/stopped it\. Look for work/);
});

test('damaged machine code of an earlier run does no harm', () => {
  const checkout = copyCheckout();
  onTestFinished(checkout.remove);
  const test = () => checkout.spawned(['test', '01', '--from', 'solutions']).stdout;
  const usual = test();
  const compiled = join(checkout.root, '.kata/compiled');
  const kept = readdirSync(compiled, { recursive: true, encoding: 'utf8' })
    .filter((name) => /judge-worker\.cjs\..+/.test(name))
    .map((name) => join(compiled, name));
  expect(kept).toHaveLength(1);
  // As if the power had gone before everything was on the disk.
  for (const file of kept) writeFileSync(file, readFileSync(file).fill(0, 100_000));
  expect(test()).toBe(usual);
  expect(usual).toContain('100 of 100 points');
});

test('a regular expression that would go back for years is done at once', async () => {
  const slow = "/^(a+)+$/.test('a'.repeat(60) + '!');";
  const result = await judgeOwnEvents(editSolution('regular', TICK, `${slow} ${TICK}`));
  expect(verdicts(result)).toEqual({ 'own-events': 'holds' });
});

test('a rejected promise is told once, with its line', async () => {
  // An attempt can't name `Promise`, but a built-in may give it one.
  const rejects = "void new Blob([]).text().constructor.reject(new Error('lost'));";
  const from = editSolution('rejects', TICK, `${rejects} ${TICK}`);
  const [result] = (await run([clock], { from })) as [ExerciseResult];
  expect(result.troubles).toEqual([
    expect.stringMatching(/^A promise was rejected.*: Error: lost \(.*lamport-clock\.ts:20:\d+\)/),
  ]);
  expect(result.verdict).toBe('error');
});

test('nothing in it reaches the terminal as a command', async () => {
  const [red, bell] = ['\u001b[31m', '\u0007'];
  const from = editSolution(
    'colourful',
    TICK,
    `console.log(${JSON.stringify(red)}); throw new Error(${JSON.stringify(bell)});`,
  );
  const result = await judgeOwnEvents(from);
  expect(result.guarantees[0]?.printed).toContain(String.raw`\x1b[31m`);
  expect(result.guarantees[0]?.story).toContain(String.raw`Error: \x07`);
});

test('a built-in that a handler replaces fails the guarantee', async () => {
  const from = editSolution('meddles', TICK, 'Number.isNaN = () => false; this.time += 1;');
  const result = await judgeOwnEvents(from);
  expect(verdicts(result)).toEqual({ 'own-events': 'error' });
  expect(result.guarantees[0]?.story).toContain('Your code replaced Number.isNaN');
});

test.each([
  ['brackets', `${'['.repeat(100_000)}${']'.repeat(100_000)}`],
  ['brackets after a typo', `) ${'('.repeat(100_000)}`],
  ['operators', `${'!'.repeat(100_000)}1`],
])('100,000 nested %s are refused', async (name, code) => {
  const result = await judgeOwnEvents(editSolution(name, TICK, `${code};`));
  expect(result.guarantees[0]?.story).toContain('lamport-clock.ts is nested too deeply.');
});

test.each([
  ['nothing', 'process.send(null)'],
  ['a result without a story', "process.send({ kind: 'judged', outcome: { verdict: 'holds' } })"],
  ['a message out of turn', "process.send({ kind: 'judging', id: 'second' })"],
  ['one message for ever', "setInterval(() => process.send({ kind: 'loaded', systems: [0, 0] }))"],
])('a worker that sends %s fails its attempt, and no other', async (name, sends) => {
  // No attempt may name `process`, so the tests stand in for one that has got hold of it.
  const test = join(folder, `${name}.test.ts`);
  writeFileSync(
    test,
    `import { example } from '#harness';
    if (process.argv.at(-1).endsWith('judge-worker')) ${sends};
    for (const id of ['first', 'second']) example(id, 'It holds.', { points: 50 }, () => {});`,
  );
  const odd = { ...clock, test };
  const from = editSolution('honest', 'export ', 'export ');
  const [alone] = await run([odd], { from });
  const [among, other] = await run([odd, clock], { from });
  for (const result of [alone, among] as ExerciseResult[]) {
    expect(verdicts(result)).toEqual({ first: 'error', second: 'error' });
    expect(result.guarantees[0]?.story).toContain("This sent a result that isn't the tests' own");
  }
  expect(other?.points).toBe(100);
});

test('a guarantee that an unwritten step leaves with nothing to check has no points, even if it runs alone', async () => {
  const outbox = findExercise('27');
  const from = join(folder, 'no-shop');
  const code = readFileSync(outbox.solution, 'utf8')
    .replace('{ Process }', '{ Process, todo }')
    .replace(/this.send\('db', { type: 'transaction'.*/, "todo('1', 'save the order');");
  save(join(from, outbox.id, outbox.file), code);
  const [result] = await run([outbox], { from, only: 'publishes' });
  expect(result).toMatchObject({ verdict: 'to do', points: 0 });
});
