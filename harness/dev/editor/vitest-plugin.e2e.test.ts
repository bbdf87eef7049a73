import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { outsideOfVitest } from '../e2e/command.ts';
import { ROOT } from '../../workspace/system/paths.js';

test.for([
  ['00', 'majority'],
  ['aws-dns', 'has-addresses'],
] as const)(
  'editors find every guarantee of %s, at its line, without running it',
  ([name, one]) => {
    const exercise = findExercise(name);
    const script = `
    import { createVitest } from 'vitest/node';
    const vitest = await createVitest('test', { watch: false, project: ['exercises'] });
    const files = await vitest.globTestSpecifications([${JSON.stringify(exercise.test)}]);
    const [file] = await vitest.experimental_parseSpecifications(files);
    const tests = [...file.children.allTests()].map((test) => [test.name, test.location.line]);
    await vitest.close();
    process.stdout.write(JSON.stringify(tests));
  `;
    const { VITEST: _, VITEST_MODE: __, NODE_ENV: ___, TEST: ____, ...env } = process.env;
    const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', script], {
      cwd: ROOT,
      env,
      encoding: 'utf8',
    });
    const tests = JSON.parse(stdout) as [string, number][];
    expect(tests.map(([id]) => id)).toContain(one);
    expect(new Set(tests.map(([, line]) => line)).size).toBe(tests.length);
  },
);

test.for([
  ['.', /^(\[exercises\] exercises\/.*\n){30,}$/],
  ['exercises/01-lamport-clock', /^(\[exercises\] )?lamport-clock\.test\.ts\n$/],
] as const)('in %s, vitest only finds the exercises there', ([folder, files]) => {
  const vitest = join(ROOT, 'node_modules/vitest/vitest.mjs');
  const { stdout } = spawnSync(process.execPath, [vitest, 'list', '--filesOnly'], {
    cwd: join(ROOT, folder),
    env: outsideOfVitest(),
    encoding: 'utf8',
  });
  expect(stdout).toMatch(files);
});
