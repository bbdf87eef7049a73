import {
  appendFileSync,
  readdirSync,
  readFileSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join, relative } from 'node:path';
import { afterAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { saveAttempt, editSolution, folder, solution } from '../../dev/e2e/clock-attempts.ts';
import { command } from '../../dev/e2e/command.ts';
import { copyCheckout } from '../../dev/e2e/copied-checkout.ts';
import { findExercise, SOLUTIONS } from '../exercises/catalog.ts';
import { save } from '../system/save.ts';
import { makeTemporaryFolder } from '../system/temporary-folder.ts';
import { run } from './run.ts';

const clock = findExercise('01');
const TICK = 'this.time += 1;';

let store: string;
function useStore(path = makeTemporaryFolder()): void {
  vi.stubEnv('KATA_VERDICTS', (store = path));
}

function storedFiles(): readonly string[] {
  return readdirSync(store, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.verdict'))
    .map((name) => join(store, name));
}

/** Whether `act` judges anything. Each judgement writes a new file, even if it replaces one with the same name. */
async function judges(act: () => Promise<unknown>): Promise<boolean> {
  const identities = () => storedFiles().map((file) => `${file} ${statSync(file).ino}`);
  const before = identities();
  await act();
  return identities().some((each) => !before.includes(each));
}

describe('a verdict is judged again, but only once, after a change to', () => {
  const checkout = copyCheckout();
  const shared = makeTemporaryFolder();
  afterAll(checkout.remove);
  beforeEach(() => useStore(shared));
  const file = (name: string) => join(checkout.root, 'exercises', clock.id, name);
  writeFileSync(file(clock.file), solution);

  /** Each change stays, so each test differs from the one before it in a single ingredient. */
  const args = ['test', '01'];
  // The call does nothing, but the bundler can't know that, and has to keep it.
  const addCode = (path: string) => appendFileSync(path, '\nglobalThis.clearTimeout(undefined);\n');

  test.for<[string, () => unknown]>([
    ['nothing, if the store is empty', () => {}],
    ['the choice of guarantees', () => args.push('clock-condition')],
    ['the seed', () => args.push('--seed', '7')],
    ['the number of runs', () => args.push('--runs', '150')],
    ['the format of stories', () => args.push('--plain')],
    ['the attempt', () => appendFileSync(file(clock.file), '// A comment.\n')],
    ['the test file', () => addCode(file('lamport-clock.test.ts'))],
    ['a file that the tests import', () => addCode(file('checks/order.ts'))],
    ['what exercises share', () => addCode(join(checkout.root, 'exercises/shared/reported-as.ts'))],
    ['the engine', () => addCode(join(checkout.root, 'harness/engine/simulator/network.ts'))],
    ["Node's version", () => vi.spyOn(process, 'version', 'get').mockReturnValue('v99.0.0')],
  ])('%s', async ([, change]) => {
    onTestFinished(() => void vi.restoreAllMocks());
    change();
    const isGreen = async () => expect((await checkout.told(...args)).exitCode).toBe(0);
    expect([await judges(isGreen), await judges(isGreen)]).toEqual([true, false]);
  });

  test('but not after a change to a screen, although that compiles the engine and the tests again', async () => {
    addCode(join(checkout.root, 'harness/cli/screen/board.ts'));
    expect(await judges(() => checkout.told(...args))).toBe(false);
  });

  test('and each time if a check reads the environment, which may also change its points', () => {
    writeFileSync(
      file('lamport-clock.test.ts'),
      `import { expect } from 'vitest';
      import { example } from '#harness';
      const { SIZE, POINTS } = process.env;
      example('sized', 'The size is 5.', { points: Number(POINTS) }, () => expect(SIZE).toBe('5'));`,
    );
    const testWith = (SIZE: string, POINTS: string) =>
      checkout.spawned(['test', '01'], { SIZE, POINTS }).said;
    expect(testWith('5', '10')).toContain('sized 10/10');
    expect(testWith('9', '10')).toContain('sized 0/10');
    expect(testWith('5', '20')).toContain('sized 20/20');
  });
});

describe('with an empty store', () => {
  beforeEach(() => useStore());

  test('a second run prints the same, and hint and grade use its verdict, too', async () => {
    const from = editSolution('stands still', TICK, '');
    const first = await command(['test', '01', '--from', from]);
    expect(first.stdout).toContain('✗ own-events');
    const again = async () => {
      expect(await command(['test', '01', '--from', from])).toEqual(first);
      expect((await command(['hint', '01', '--from', from])).stdout).toContain('hint 1 of');
      expect((await command(['grade', from, '--only', '01', '--json'])).stdout).toContain(
        'violated',
      );
    };
    expect(await judges(again)).toBe(false);
  });

  test("the same text in another folder isn't judged again, and its story names that folder", async () => {
    const storyOf = async (name: string) => {
      const from = editSolution(name, TICK, "throw new Error('oops');");
      const [result] = await run([clock], { from, only: 'own-events' });
      return result!.guarantees[0]!.story;
    };
    const adas = await storyOf('ada');
    let bens = '';
    expect(await judges(async () => (bens = await storyOf('ben')))).toBe(false);
    expect(adas).toContain('/ada/01-lamport-clock/lamport-clock.ts:');
    expect(bens).toBe(adas.replace('/ada/', '/ben/'));
  });

  test("a verdict from the worker's time limit says so, and isn't stored", async () => {
    const [result] = await run([clock], { from: SOLUTIONS, timeoutMs: 0 });
    expect(new Set(result?.guarantees.map(({ verdict }) => verdict))).toEqual(new Set(['error']));
    expect(result?.guarantees[0]?.story.replace(/\s+/g, ' ')).toContain(
      'This never finished, so we stopped it. Look for work without an end in lamport-clock.ts.',
    );
    expect(storedFiles()).toEqual([]);
  });

  test.for([
    ['took too long', "for (;;) 'a'.repeat(1e6).split('').reverse();"],
    ['MB of memory', 'for (const all = []; ; ) all.push(new Uint8Array(5e7));'],
  ] as const)('nor is one that says "%s"', async ([sentence, code]) => {
    const from = editSolution(sentence, TICK, code);
    const [result] = await run([clock], { from, only: 'own-events' });
    expect(result?.guarantees[0]?.story.replace(/\s+/g, ' ')).toContain(sentence);
    expect(storedFiles()).toEqual([]);
  });

  test('nor is one from a crashed worker', async () => {
    // No attempt may name `process`, so the tests end it.
    const test = join(folder, 'exits.test.ts');
    writeFileSync(
      test,
      `import { example } from '#harness';
      example('exits', 'It ends.', { points: 100 }, () => process.reallyExit(1));`,
    );
    const [result] = await run([{ ...clock, test }], { from: saveAttempt('right', solution) });
    expect(result?.guarantees[0]?.story).toContain('This ended its own process.');
    expect(storedFiles()).toEqual([]);
  });

  test('nor is a run that was cancelled', async () => {
    await run([clock], { from: SOLUTIONS, signal: AbortSignal.abort() });
    expect(storedFiles()).toEqual([]);
  });

  test('a damaged store only costs time', async () => {
    const from = editSolution('stands still', TICK, '');
    const first = await command(['test', '01', '--from', from]);
    for (const file of storedFiles()) writeFileSync(file, readFileSync(file).subarray(0, 100));
    expect(await command(['test', '01', '--from', from])).toEqual(first);
  });

  test('a verdict that comes with a hand-in is never read', async () => {
    const from = editSolution('forger', TICK, '');
    const grade = () => command(['grade', from, '--only', '01', '--json']);
    await grade();
    const [own, name] = [store, relative(store, storedFiles()[0]!)];
    const places = ['.kata', '.kata/verdicts', 'node_modules/.cache/kata/verdicts'].map((place) =>
      join(from, place),
    );
    for (const place of places) {
      save(join(place, name), readFileSync(join(own, name)));
      utimesSync(join(place, name), 0, 0);
    }
    // Reading a verdict renews its file's time.
    const listRead = () => places.filter((place) => statSync(join(place, name)).mtimeMs > 0);
    useStore('');
    await grade();
    expect(listRead()).toEqual([]);
    useStore(places[0]!);
    await grade();
    expect(listRead()).toEqual([places[0]]);
  });
});
