// A test file in no tier would never run, and one in two tiers would run twice.
import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../workspace/system/paths.js';

test('each test file belongs to exactly one tier', () => {
  const folders = ['harness', 'slides'];
  const args = ['node_modules/vitest/vitest.mjs', 'list', ...folders, '--filesOnly', '--json'];
  const json = execFileSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8' });
  const listed = JSON.parse(json) as readonly { file: string; projectName: string }[];
  const files = folders
    .flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((name) =>
        join(folder, name),
      ),
    )
    .filter((file) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(file));
  expect(files).not.toEqual([]);
  const misplaced = files.flatMap((file) => {
    const tiers = listed
      .filter((it) => relative(ROOT, it.file) === file)
      .map((it) => it.projectName);
    return tiers.length === 1 ? [] : `${file} is in ${tiers.join(' and ') || 'no tier'}`;
  });
  expect(misplaced, 'Rename these files, or change harness/dev/verify/tiers.ts').toEqual([]);
});
