import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { attemptsFolder } from '../../../workspace/exercises/attempts-folder.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { solutionOf } from '../../../workspace/exercises/solution.ts';
import { command } from '../command.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { save } from '../../../workspace/system/save.ts';

const { id, file, solution, stub } = findExercise('01');
const standing = makeTemporaryFolder('paths ');
const theirs = join(standing, "Zoë's kata", 'exercises');
const right = readFileSync(solution, 'utf8');
const wrong = right.replace('remote.time) + 1', 'remote.time)');
save(join(theirs, id, file), right);
save(join(theirs, id, 'second try.ts'), wrong);
save(join(standing, 'Zoë', 'lamport-clock (1).ts'), wrong);

afterEach(() => vi.unstubAllEnvs());

test.each([
  ['', stub],
  ['', 'exercises/01-lamport-clock/lamport-clock.ts'],
  ['', '.\\Exercises\\01-Lamport-Clock\\README.md'],
  ['', '.exercises01-lamport-clocklamport-clock.ts'],
  ['', 'solutions/01-lamport-clock/lamport-clock.ts'],
  ['', 'exercises/01-lamport-clock/deleted.ts'],
  ['', 'exercises/01/'],
  ['', 'lamport-clock.ts'],
  ['exercises/01-lamport-clock', '.'],
  ['exercises/02-quorum-reads', '..01-lamport-clock'],
  ['exercises/02-quorum-reads', 'exercises/01-lamport-clock/README.md'],
])('in ./%s, %s names the clock', (folder, query) => {
  vi.stubEnv('INIT_CWD', join(ROOT, folder));
  expect(findExercise(query).id).toBe(id);
});

test.each([
  ["Zoë's kata/exercises/01-lamport-clock", /isn't one of this checkout's/],
  ['Zoë/lamport-clock (1).ts', /isn't one of this checkout's/],
  ['mistyped/exercises/01-lamport-clock', /There is no exercise/],
])("%s doesn't name the attendee's own clock", (query, sentence) => {
  vi.stubEnv('INIT_CWD', standing);
  expect(() => findExercise(query)).toThrow(sentence);
});

test.each([
  "Zoë's kata\\exercises\\",
  "ZOË'S KATA",
  "Zoë's kataexercises",
  "Zoë's kata/exercises/01-lamport-clock",
  "Zoë's kata\\exercises\\01-lamport-clock\\lamport-clock.ts",
])('--from %s finds the folder', async (from) => {
  expect((await attemptsFolder(from, standing)).toLowerCase()).toBe(theirs.toLowerCase());
});

test('--from takes the file that it names, and not the one next to it', async () => {
  const folder = await attemptsFolder(join(theirs, id, 'second try.ts'), standing);
  expect(readFileSync(join(folder, id, file), 'utf8')).toBe(wrong);
});

test.each([file, 'first try.ts'])("--from takes old/%s in an exercise's folder", async (name) => {
  save(join(theirs, id, 'old', name), wrong);
  const folder = await attemptsFolder(join(theirs, id, 'old', name), standing);
  expect(readFileSync(join(folder, id, file), 'utf8')).toBe(wrong);
});

test("--from takes the file in a folder below an exercise's, and not the one above", async () => {
  save(join(theirs, id, 'before', file), wrong);
  const folder = await attemptsFolder(join(theirs, id, 'before'), standing);
  expect(readFileSync(join(folder, id, file), 'utf8')).toBe(wrong);
});

test.each(['lamport-clock.test.ts', 'lamport-clock.ts.bak', 'checks/letters.ts'])(
  "--from doesn't take %s for the answer beside it",
  async (name) => {
    save(join(theirs, id, name), wrong);
    await expect(attemptsFolder(join(theirs, id, name), standing)).rejects.toThrow(
      "isn't an answer",
    );
  },
);

test.each([
  ['test', '06'],
  ['test', 'all'],
  ['trace', '06'],
  ['hint', '06'],
  ['diff', '06'],
  ['soak', '06'],
  ['lab', '02'],
  ['live', '06'],
  ['etcd'],
])("%s %s doesn't use other answers than the one that --from names", async (...args) => {
  const from = join('solutions', id, file);
  const { exitCode, stderr } = await command([...args, '--from', from]);
  expect([exitCode, stderr]).toEqual([
    2,
    expect.stringMatching(/has no answer to \d\d, only\sto\s01/),
  ]);
});

test("a path to somebody's file tests that file, and the next commands name it, also with --plain", async () => {
  const args = ['test', 'Zoë\\lamport-clock (1).ts', 'clock-condition', '--plain'];
  const { stdout } = await command(args, { standing });
  expect(stdout).toContain(
    ' Again: npm test 01 clock-condition -- --from "Zoë/lamport-clock (1).ts"\n',
  );
});

test("--from says which exercises are missing, unless it names one exercise's folder", async () => {
  const tested = (from: string) => command(['test', '--from', from], { standing });
  const { stdout, exitCode } = await tested("Zoë's kata");
  expect(stdout).toMatch(/100 of 100[^]*has only 1 of the \d+ exercises. Missing[^]*00,\s02,/);
  expect(exitCode).toBe(0);
  expect((await tested(join(theirs, id))).stdout).toMatch(/^\n 01 [^]*Next: npm start\n$/);
});

test.each([
  ['', 'chatgpt'],
  ['', 'exercises/outages/chatgpt/chatgpt.ts'],
  ['', 'outages/chatgpt'],
  ['exercises/outages/chatgpt', '.'],
])('in ./%s, %s names the outage', (folder, query) => {
  vi.stubEnv('INIT_CWD', join(ROOT, folder));
  expect(findExercise(query).folder).toBe('exercises/outages/chatgpt');
});

test.each(['exercises/outages/chatgpt', 'exercises/chatgpt'])(
  '--from a checkout tests the outage in its %s',
  async (folder) => {
    const checkout = mkdtempSync(join(standing, 'checkout '));
    for (const each of [folder, `exercises/${id}`])
      mkdirSync(join(checkout, each), { recursive: true });
    writeFileSync(join(checkout, folder, 'chatgpt.ts'), solutionOf(findExercise('chatgpt')));
    expect((await command(['test', 'chatgpt', '--from', checkout])).exitCode).toBe(0);
  },
);

test("a word of an exercise's title names it, but a number in a title doesn't", () => {
  expect(findExercise('truetime').id).toBe('13-commit-wait');
  expect(() => findExercise('2017')).toThrow(/There is no exercise/);
});
