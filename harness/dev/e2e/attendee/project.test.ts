import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { copyCheckout } from '../copied-checkout.ts';
import { checkingOnly } from './fewer-guarantees.ts';

const checkout = copyCheckout({ git: true });
const STORE = 'exercises/22-key-value-store/key-value-store.ts';
const stub = checkout.read(STORE);

afterAll(() => checkout.remove());

/** A scorecard comes from the last level, so the test only waits for that one. */
function checkOnlyLevel(id: string, tests: string): void {
  checkout.writeForTest(tests, checkingOnly([id], checkout.read(tests)));
}

test('diff shows no code of ours, unless it is asked for the lines', async () => {
  expect((await checkout.told('diff', '22')).said).toMatch(
    /^ Level 1 of \d+, one-server: to do\..*--unified $/,
  );
  expect((await checkout.told('diff', '22', '--unified')).said).toContain('-- --reveal --unified');
  expect((await checkout.told('diff', '22', '--reveal', '--unified')).stdout).toMatch(
    /^--- yours\n/,
  );
});

test('diff names the level that fails, and why', async () => {
  const echo = "this.send('clients', { ...message, type: 'ok', value: '' });";
  checkout.write(STORE, stub.replace(/todo\('1'.*/, echo));
  expect((await checkout.told('diff', '22')).said).toMatch(
    /Level 1 .*: violated\. s1 answered "x \+= A"/,
  );
});

test('a store that only lacks snapshots has a scorecard beside its failure', async () => {
  checkOnlyLevel('bounded', STORE.replace(/ts$/, 'test.ts'));
  const solution = checkout.read(STORE.replace('exercises', 'solutions'));
  checkout.write(STORE, solution.replace('SNAPSHOT_EVERY = 12', 'SNAPSHOT_EVERY = Infinity'));
  const { said } = await checkout.told('test', '22', '--runs', '1');
  expect(said).toMatch(/✗ bounded .* get, flushes 0 0 .* The limit is 4,000\./);
  const traced = await checkout.told('trace', '22', 'bounded');
  expect(traced.said).toMatch(/\d events of bounded, violated/);
});

test('catch-up only fills in the project that it is asked for', async () => {
  const { said } = await checkout.told('catch-up', '23');
  expect(said).toContain('21-snapshots now the solution 23-gossip now the solution');
});

test('without the solutions, a green project still stands beside our designs', async () => {
  checkOnlyLevel('one-minute', 'exercises/23-gossip/gossip.test.ts');
  const solutions = join(checkout.root, 'solutions');
  checkout.write('exercises/23-gossip/gossip.ts', checkout.read('solutions/23-gossip/gossip.ts'));
  renameSync(solutions, `${solutions} aside`);
  onTestFinished(() => renameSync(`${solutions} aside`, solutions));
  const { stdout } = await checkout.told('diff', '23');
  // The first of our designs is the solution, so its stored figures are those that are measured now.
  const rows = [...stdout.matchAll(/^ {3}\S.*? {3,}([\d.,]+) +([\d.,]+)/gm)];
  expect(rows.length).toBeGreaterThan(3);
  for (const [row, yours, ours] of rows) expect(yours, row).toBe(ours);
  expect((await checkout.told('test', '23', '--seed', '7', '--runs', '1')).stdout).toContain(
    rows[0]?.[0],
  );
});
