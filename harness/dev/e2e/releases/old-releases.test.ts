import { afterAll, describe, expect, test } from 'vitest';
import { gitKnows } from '../../../base/git.js';
import { RELEASES } from '../../../compat/releases.ts';
import { failureFrom } from '../../../workspace/progress/last-failure.ts';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { solutionOf } from '../../../workspace/exercises/solution.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { copyCheckout } from '../copied-checkout.ts';
import { distinctReleases, storedBy } from './released.ts';
import { terminal } from '../terminal.ts';
import { hasTmux } from '../../verify/installed.ts';
import { fetchUnpooled } from '../fetch-unpooled.ts';

const checkout = copyCheckout();
afterAll(checkout.remove);

describe.each(RELEASES)('release $commit', ({ commit, version }) => {
  test('is in the history, with its version', ({ skip }) => {
    const manifest = gitKnows(ROOT, 'show', `${commit}:package.json`);
    skip(manifest === undefined);
    expect(manifest).toContain(`"version": "${version}"`);
  });
});

describe.each(['token', 'lastFailure'] as const)('the stored %s', (what) => {
  const quorum = findExercise('00');
  const wrong = solutionOf(quorum).replace('Math.floor(n / 2) + 1', 'Math.ceil(n / 2)');

  test.each(distinctReleases((commit) => storedBy(commit, what), RELEASES))(
    'of $commit shows the failure again',
    async ({ commit }) => {
      const args = what === 'token' ? ['--token', storedBy(commit, 'token')] : [];
      checkout.write(`${quorum.folder}/${quorum.file}`, wrong);
      checkout.write('.kata/last-failure.json', storedBy(commit, 'lastFailure'));
      // With an address for its link, it builds no page.
      const { said, exitCode } = await checkout.told(
        'replay',
        ...args,
        '--page',
        'file:///kata.html',
      );
      expect(said).toMatch(/✗ true-outcome .* votes as a majority/);
      const { failing } =
        what === 'token' ? failureFrom(args[1]!) : JSON.parse(storedBy(commit, 'lastFailure'));
      expect(said.includes('stored without its run')).toBe(failing === undefined);
      expect(exitCode).toBe(1);
    },
  );
});

const EXERCISE = ['exercises/11-replicated-log', 'solutions/11-replicated-log'];
// A copy of the repository may lack the history.
const oldFiles = gitKnows(ROOT, 'ls-tree', '-r', '--name-only', '35043ce', ...EXERCISE);

test.runIf(hasTmux() && oldFiles)('curl writes and reads at the door of 35043ce', async () => {
  for (const file of oldFiles?.trim().split('\n') ?? [])
    checkout.write(file, gitKnows(ROOT, 'show', `35043ce:${file}`) ?? '');
  const command = `'${process.execPath}' harness/cli/launch.js live 11 --from solutions`;
  const screen = terminal(command, { cwd: checkout.root });
  const [address = ''] = /http\S+/.exec(await screen.says(/curl -d blue http\S+\s/)) ?? [];
  expect((await fetchUnpooled(address)).status).toBe(404);
  expect(await (await fetchUnpooled(address, { method: 'POST', body: 'blue' })).text()).toBe(
    'done\n',
  );
  expect(await (await fetchUnpooled(address)).text()).toBe('blue\n');
  screen.press('q');
  await screen.says('it ended with');
});
