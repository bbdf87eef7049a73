import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { extract } from 'tar';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { commitNamed, gitKnows } from '../../base/git.js';
import { remove } from '../../base/platform/files.js';
import { ROOT } from '../../workspace/system/paths.js';
import { save } from '../../workspace/system/save.ts';
import { outsideOfVitest } from './command.ts';
import { type CopiedCheckout, copyCheckout } from './copied-checkout.ts';

// The exercises of a release stand for those that instructors wrote against it. Add to this list at a release.
const RELEASES = ['811bf451', 'bdac3c2a', '2dda2f04', 'd500612b', '2e3d4b83'];

const known = RELEASES.filter((release) => commitNamed(ROOT, release) !== undefined);

test.for(RELEASES.filter((release) => !known.includes(release)))(
  'release %s',
  (release, { skip }) => {
    skip(
      `Skipped the exercises of ${release}, because git's history lacks them.\nNext: git fetch --unshallow`,
    );
  },
);

describe.each(known)('the exercises of release %s', (release) => {
  let checkout: CopiedCheckout;
  beforeAll(() => {
    checkout = copyCheckout({ name: 'old exercises ' });
    replaceExercises(checkout.root, release);
  });
  afterAll(() => checkout.remove());

  const run = (program: string, ...args: string[]) =>
    spawnSync(process.execPath, [join(ROOT, 'node_modules', program), ...args], {
      cwd: checkout.root,
      encoding: 'utf8',
      env: outsideOfVitest(),
    });
  const numbered = () =>
    readdirSync(join(checkout.root, 'exercises'))
      .filter((id) => /^\d\d-/.test(id))
      .toSorted();

  test('type-check', () => {
    const config = { extends: './harness/tsconfig.json', include: ['exercises', 'solutions'] };
    save(join(checkout.root, 'old.json'), JSON.stringify(config));
    expect(run('typescript/bin/tsc', '-p', 'old.json')).toMatchObject({ stdout: '', status: 0 });
  });

  test('give their solutions 100 points', () => {
    const { stdout } = checkout.told(
      'grade',
      '--from',
      'solutions',
      '--json',
      '--only',
      ...numbered(),
    );
    expect(JSON.parse(stdout).checkouts[0].exercises).toMatchObject(
      numbered().map((id) => ({ id, points: 100, why: [] })),
    );
  });

  test('have labs that measure', () => {
    const labs = numbered().filter((id) =>
      existsSync(join(checkout.root, 'exercises', id, 'lab.ts')),
    );
    expect(labs).not.toEqual([]);
    for (const id of labs) {
      const { said, exitCode } = checkout.told('lab', id, '--from', 'solutions', '--runs', '1');
      expect(exitCode, said).toBe(0);
    }
  });

  test('run in vitest', () => {
    const file = '03-linearizable-register/linearizable-register.ts';
    save(join(checkout.root, 'exercises', file), checkout.read('solutions', file));
    const { stdout, stderr } = run(
      'vitest/vitest.mjs',
      'run',
      'exercises/03',
      '-t',
      'majority-read',
    );
    expect(stdout + stderr).toMatch(/Tests .*1 passed/);
  });
});

/** Keeps today's harness and exercises/shared/, as an update does. */
function replaceExercises(root: string, release: string): void {
  for (const name of readdirSync(join(root, 'exercises')))
    if (name !== 'shared') remove(join(root, 'exercises', name));
  remove(join(root, 'solutions'));
  const file = join(root, 'release.tar');
  gitKnows(ROOT, 'archive', '-o', file, release, 'exercises', 'solutions', ':!exercises/shared');
  extract({ file, cwd: root, sync: true });
}
