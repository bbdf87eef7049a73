import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { git } from '../../../base/git.js';
import { spawnCommand } from '../command.ts';
import { commitFiles, copyCheckout } from '../copied-checkout.ts';

const checkout = copyCheckout();
const lockfile = join(checkout.root, 'package-lock.json');
const lock = JSON.parse(checkout.read('package-lock.json')) as { packages: Record<string, object> };

afterAll(() => checkout.remove());

describe('npm run doctor', () => {
  test('says that everything is there, within 80 columns and without colour', () => {
    const { exitCode, stdout, stderr } = checkout.spawned(['doctor']);
    expect(stdout).toMatch(/^ ✓ packages +all \d+ are installed$/m);
    expect(stdout).toContain(`✓ Node       ${process.versions.node}`);
    expect(stdout).toContain('Next: npm start');
    expect(Math.max(...stdout.split('\n').map((line) => line.length))).toBeLessThanOrEqual(80);
    expect(stdout).not.toContain('\u001b[');
    expect([exitCode, stderr]).toEqual([0, '']);
  });

  test("prints the version in the checkout's package.json", async () => {
    const manifest = { ...JSON.parse(checkout.read('package.json')), version: '9.8.7' };
    checkout.writeForTest('package.json', JSON.stringify(manifest, null, 2));
    expect((await checkout.told('doctor')).said).toContain('✓ version 9.8.7 ✓ Node');
  });

  test("works without git and a browser, and says what they're for", () => {
    const { exitCode, said } = checkout.spawned(['doctor'], { PATH: '/nowhere', Path: '' });
    expect(said).toMatch(/· git not found. You need it for npm run reset/);
    expect(exitCode).toBe(0);
  });

  test('names safe.directory if git distrusts the folder, as do the commands that need git', async () => {
    git(checkout.root, ['init', '--quiet']);
    onTestFinished(() => rmSync(join(checkout.root, '.git'), { recursive: true }));
    commitFiles(checkout.root, 'exercises/01-lamport-clock');
    const env = {
      GIT_TEST_ASSUME_DIFFERENT_OWNER: '1',
      GIT_CONFIG_GLOBAL: join(checkout.root, 'no settings'),
      GIT_CONFIG_NOSYSTEM: '1',
    };
    for (const line of ['doctor', 'reset 01', 'diff 01 --stub', 'room --prepare']) {
      const { exitCode, said } = await checkout.ran(line.split(' '), env);
      expect(said).toMatch(/git distrusts .* Next: git config --global --add safe.directory "/);
      expect(exitCode).not.toBe(0);
    }
  });

  test("finds a file that can't be read, and settings that get in the way of installing", () => {
    checkout.writeForTest('exercises/01-lamport-clock/lamport-clock.ts', '');
    const env = { NODE_ENV: 'production', npm_config_user_agent: 'yarn/1.22.22' };
    const { exitCode, said } = checkout.spawned(['doctor'], env);
    expect(said).toMatch(/you use yarn.*NODE_ENV is production.*✗ exercises .*is empty/);
    expect(exitCode).toBe(1);
  });

  test('warns about a folder name that breaks slides and editors, but not the tests', () => {
    const { root } = checkout;
    const hash = `${root}#1`;
    renameSync(root, hash);
    const [doctor, slides, tests] = ['doctor', 'slides', 'test 00'].map((each) =>
      spawnCommand(each.split(' '), { root: hash }),
    );
    renameSync(hash, root);
    expect(doctor?.stdout.replace(/\s+/g, ' ')).toMatch(/✗ folder .*#1.* Rename it/);
    expect(slides?.stderr).toMatch(/^The slides need a folder without a #.*\nNext: rename it/);
    expect(tests?.stdout).toMatch(/You haven't written step 1 yet.*\n +at exercises.*\.ts:\d+:\d+/);
    expect([doctor?.exitCode, slides?.exitCode, tests?.exitCode]).toEqual([1, 2, 1]);
  });

  test.each([
    [
      'names a package that is not installed',
      () => {
        const packages = { ...lock.packages, 'node_modules/no-such-package': { version: '1.0.0' } };
        writeFileSync(lockfile, JSON.stringify({ packages }));
      },
      /✗ packages no-such-package: missing or old. Next: npm start/,
    ],
    ['cannot read the lockfile', () => writeFileSync(lockfile, '{'), /✗ packages .*cannot be read/],
    ['finds no lockfile', () => rmSync(lockfile), /✗ packages .*Next: git checkout/],
  ])('exits 1 where it %s', async (_, spoil, sentence) => {
    spoil();
    const { exitCode, said } = await checkout.told('doctor');
    expect(said).toMatch(sentence);
    expect(said).toContain('Fix what is marked ✗');
    expect(exitCode).toBe(1);
  });

  test.skipIf(process.platform === 'win32')('does not mind a folder that cannot be written', () => {
    writeFileSync(lockfile, JSON.stringify(lock));
    rmSync(join(checkout.root, '.kata'), { recursive: true, force: true });
    checkout.write('.kata', 'in the way');
    const { exitCode, said } = checkout.spawned(['doctor']);
    expect(said).toContain("· memory .kata can't be written");
    expect(exitCode).toBe(0);
  });
});
