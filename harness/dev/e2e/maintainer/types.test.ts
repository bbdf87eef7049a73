import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { typeErrorIn } from '../../../workspace/exercises/type-error.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { isSample } from '../../checks/sample.ts';

/** Each line runs in an attempt, and may not stand in the kata's own code. */
const LINES = [
  'enum Kind { Own }',
  'class Letter { constructor(readonly kind: Kind) {} }',
  'namespace Limits { export const most = 1; }',
  'new Set([1]).values().map(String).join();',
  'Error.isError(1);',
  'Temporal.Duration.from({ seconds: 1 });',
  'JSON.rawJSON("1");',
];
const EVERYWHERE = "Uint8Array.fromHex('ff').toBase64();";
const folder = makeTemporaryFolder();
const attempt = join(folder, 'attempt.ts');
writeFileSync(attempt, [...LINES, 'Math.sumPrecise([1]);', EVERYWHERE].join('\n'));
const WITHHELD = LINES.length + 1;

function refusedLines(project: string): readonly number[] {
  const config = {
    extends: join(ROOT, project, 'tsconfig.json'),
    compilerOptions: { module: 'preserve', types: [] },
    include: ['attempt.ts'],
  };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
  const tsc = [join(ROOT, 'node_modules/typescript/bin/tsc'), '-p', folder, '--pretty', 'false'];
  const { stdout } = spawnSync(process.execPath, tsc, { encoding: 'utf8' });
  return Array.from(stdout.matchAll(/\((\d+),\d+\): error/g), ([, line]) => Number(line));
}

test.each(['.', 'exercises'])('tsc -p %s accepts what runs in an attempt', (project) => {
  expect(refusedLines(project)).toEqual([WITHHELD]);
});

test('so does npm test', async () => {
  expect(await typeErrorIn(attempt)).toMatchObject({
    line: WITHHELD,
    more: 0,
    sentence: expect.stringMatching(/'Math'. It isn't part of the JavaScript of Node 26/),
  });
});

test.each(['harness', 'harness/web'])('tsc -p %s accepts none of it', (project) => {
  expect(refusedLines(project)).toEqual([...LINES.map((_, i) => i + 1), WITHHELD]);
});

// Both packages have a `tsc`. A fresh install links that of TypeScript 7, and one that only adds or upgrades
// TypeScript 6 links that of 6. `npm run verify` calls 7 by its path.
// CI leaves this out, because it has checked the same files with 7, in a sixth of the time.
test.skipIf(isSample)('`npx tsc -p harness` also passes where npm has linked TypeScript 6', () => {
  // TypeScript 6 takes a minute or two for everything, so a later run only checks what has changed.
  const incremental = ['--incremental', '--tsBuildInfoFile', '.kata/types-6.json'];
  const tsc = ['node_modules/typescript-service/bin/tsc', '-p', 'harness', ...incremental];
  expect(spawnSync(process.execPath, tsc, { cwd: ROOT, encoding: 'utf8' })).toMatchObject({
    stdout: '',
    status: 0,
  });
});

test("an attempt isn't told to write override, which would hide a collision of names", async () => {
  const file = join(folder, 'helper.ts');
  writeFileSync(file, 'class A { start() {} }\nclass B extends A { start() {} }\nnew B().stop();');
  expect(await typeErrorIn(file)).toMatchObject({ line: 3, more: 0 });
});
