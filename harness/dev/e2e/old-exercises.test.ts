import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { extract } from 'tar';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { gitKnows, linesOf } from '../../base/git.js';
import { remove } from '../../base/platform/files.js';
import { HASTY } from '../../workspace/runner/prefork.ts';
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
const soundIn = (commit: string) =>
  idsIn(filesOf(commit)).filter((id) => commit !== '35043ce' || id !== '08-cap-lab');

describe.each(commits)('the exercises of release %s', (release) => {
  const files = filesOf(release);
  const earlier = commits.slice(0, commits.indexOf(release));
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

  const fullMarks = (ids: readonly string[]) => ids.map((id) => ({ id, points: 100, why: [] }));

  test('give their solutions 100 points at a quick look', () => {
    const { stdout, stderr, status } = run(...HASTY, 'harness/dev/e2e/quick-look.js');
    expect(status, stderr).toBe(0);
    expect(JSON.parse(stdout)).toEqual(fullMarks(idsIn(files)));
  });

  // The oldest version of an exercise gets all its runs and states, as today's does in the mutation tests.
  const graded = earlier.flatMap(soundIn);
  const added = soundIn(release).filter((id) => !graded.includes(id));
  test.for(added.length > 0 ? [added] : [])('give the new ones 100 points in grade', (ids) => {
    const { stdout } = checkout.told('grade', '--from', 'solutions', '--json', '--only', ...ids);
    expect(JSON.parse(stdout).checkouts[0].exercises).toMatchObject(fullMarks(ids));
  });

  test('have labs that measure, or that an earlier release has byte for byte', () => {
    const labs = files.filter((file) => file.endsWith('/lab.ts'));
    const measured = earlier.flatMap(filesOf);
    expect(labs).not.toEqual([]);
    for (const id of idsIn(labs.filter((file) => !measured.includes(file)))) {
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
