import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { extract } from 'tar';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { gitKnows, linesOf } from '../../base/git.js';
import { remove } from '../../base/platform/files.js';
import { ROOT } from '../../workspace/system/paths.js';
import { save } from '../../workspace/system/save.ts';
import { outsideOfVitest } from './command.ts';
import { copyCheckout } from './copied-checkout.ts';
import { IN_HISTORY } from './released.ts';

// The exercises of a release stand for those that instructors wrote against it.

const checkout = copyCheckout({ name: 'old exercises ' });
afterAll(checkout.remove);

/** Each line has a file's hash and its path. */
const filesOf = (commit: string) => linesOf(gitKnows(ROOT, 'ls-tree', '-r', commit, 'exercises'));
const idsIn = (files: readonly string[]) => [
  ...new Set(files.flatMap((file) => /(?<=\texercises\/)\d\d-[^/]+/.exec(file) ?? [])),
];
const commits = IN_HISTORY.map(({ commit }) => commit);
/** In 35043ce, 08's `cap` blames the solution for a rare, correct run. With `--runs 400`, it does so on its own harness. */
const isSound = (commit: string, id: string) => commit !== '35043ce' || id !== '08-cap-lab';

describe.each(commits)('the exercises of release %s', (release) => {
  const files = filesOf(release);
  const earlier = new Set(commits.slice(0, commits.indexOf(release)).flatMap(filesOf));
  beforeAll(() => replaceExercises(checkout.root, release));

  const run = (...args: string[]) =>
    spawnSync(process.execPath, args, {
      cwd: checkout.root,
      encoding: 'utf8',
      env: outsideOfVitest(),
    });

  test('type-check', () => {
    const config = { extends: './harness/tsconfig.json', include: ['exercises', 'solutions'] };
    save(join(checkout.root, 'old.json'), JSON.stringify(config));
    expect(run('node_modules/typescript/bin/tsc', '-p', 'old.json')).toMatchObject({
      stdout: '',
      status: 0,
    });
  });

  const changed = idsIn(files.filter((file) => file.endsWith('.ts') && !earlier.has(file))).filter(
    (id) => isSound(release, id),
  );
  test.for(changed.length > 0 ? [changed] : [])('give their solutions 100 points', (ids) => {
    const { stdout } = checkout.told('grade', '--from', 'solutions', '--json', '--only', ...ids);
    expect(JSON.parse(stdout).checkouts[0].exercises).toMatchObject(
      ids.map((id) => ({ id, points: 100, why: [] })),
    );
  });

  test('have labs that measure, or that an earlier release has byte for byte', () => {
    const labs = files.filter((file) => file.endsWith('/lab.ts'));
    expect(labs).not.toEqual([]);
    for (const id of idsIn(labs.filter((file) => !earlier.has(file)))) {
      const { said, exitCode } = checkout.told('lab', id, '--from', 'solutions', '--runs', '1');
      expect(exitCode, said).toBe(0);
    }
  });

  test('run in vitest', () => {
    const file = '03-linearizable-register/linearizable-register.ts';
    save(join(checkout.root, 'exercises', file), checkout.read('solutions', file));
    const { stdout, stderr } = run(
      'node_modules/vitest/vitest.mjs',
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
