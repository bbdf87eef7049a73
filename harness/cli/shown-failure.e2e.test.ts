import { join } from 'node:path';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { remove } from '../base/platform/files.js';
import { solution } from '../dev/e2e/clock-attempts.ts';
import { copyCheckout, importFrom } from '../dev/e2e/copied-checkout.ts';
import type * as Catalog from '../workspace/exercises/catalog.ts';
import type * as Runner from '../workspace/runner/run.ts';
import { makeTemporaryFolder } from '../workspace/system/temporary-folder.ts';

const checkout = copyCheckout({ name: 'a checkout ' });
afterAll(checkout.remove);
const { findExercise } = await importFrom<typeof Catalog>(
  checkout,
  'workspace/exercises/catalog.js',
);
const { run } = await importFrom<typeof Runner>(checkout, 'workspace/runner/run.js');

const FILE = 'exercises/01-lamport-clock/lamport-clock.ts';
const OFF_BY_ONE = solution.replace('remote.time) + 1', 'remote.time)');
const STANDS_STILL = solution.replace('this.time += 1;', '');

beforeEach(() => void vi.stubEnv('KATA_VERDICTS', makeTemporaryFolder()));

/** Has `npm test` show the failure of one guarantee, and judge no other. */
async function showFailure(code: string, guarantee: string): Promise<void> {
  checkout.write(FILE, code);
  expect((await checkout.told('test', '01', guarantee)).exitCode).toBe(1);
}

/** Whether the store has the verdicts of the whole exercise, so that some command has judged them all. */
async function isAllJudged(options: Runner.RunOptions = {}): Promise<boolean> {
  const [result] = await run([findExercise('01')], { ...options, isOnlyStored: true });
  return result!.guarantees.length > 0;
}

test('trace only judges the guarantee that was shown, and draws the same page as when it judges all', async () => {
  await showFailure(OFF_BY_ONE, 'letters-move-clocks');
  expect((await checkout.told('trace', '01')).said).toContain('of letters-move-clocks, violated');
  expect(await isAllJudged({ trace: true })).toBe(false);
  const page = checkout.read('.kata/trace.html');

  remove(join(checkout.root, '.kata/last-failure.json'));
  await checkout.told('trace', '01');
  expect(await isAllJudged({ trace: true })).toBe(true);
  expect(checkout.read('.kata/trace.html')).toBe(page);
});

test('hint only judges the guarantee that was shown', async () => {
  await showFailure(OFF_BY_ONE, 'clock-condition');
  expect((await checkout.told('hint', '01')).said).toMatch(/hint 1 of/);
  expect(await isAllJudged()).toBe(false);
});

test('once the guarantee that was shown holds, trace draws another failure', async () => {
  await showFailure(STANDS_STILL, 'own-events');
  checkout.write(FILE, OFF_BY_ONE);
  expect((await checkout.told('trace', '01')).said).toContain('of letters-move-clocks, violated');
});
