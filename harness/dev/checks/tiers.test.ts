// A test file in no tier would never run, and one in two tiers would run twice.
import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../workspace/system/paths.js';
import { pathsIn } from '../verify/files.ts';

test('each test file belongs to exactly one tier', () => {
  const folders = ['harness', 'slides'];
  const args = ['node_modules/vitest/vitest.mjs', 'list', ...folders, '--filesOnly', '--json'];
  const json = execFileSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8' });
  const listed = JSON.parse(json) as readonly { file: string; projectName: string }[];
  const files = pathsIn(...folders).filter((file) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(file));
  expect(files).not.toEqual([]);
  const misplaced = files.flatMap((file) => {
    const tiers = listed
      .filter((it) => resolve(it.file) === resolve(ROOT, file))
      .map((it) => it.projectName);
    return tiers.length === 1 ? [] : `${file} is in ${tiers.join(' and ') || 'no tier'}`;
  });
  expect(misplaced, 'Rename these files, or change harness/dev/verify/tiers.ts').toEqual([]);
});
