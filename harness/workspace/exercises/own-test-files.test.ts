import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { makeTemporaryFolder } from '../system/temporary-folder.ts';
import { testFilesBeside } from './own-test-files.ts';

test("an editor's lock file is no test file", () => {
  const folder = makeTemporaryFolder();
  for (const name of ['a.test.ts', '.#a.test.ts', '._mine.test.ts', 'mine.test.ts'])
    writeFileSync(join(folder, name), '');
  const found = testFilesBeside({ test: join(folder, 'a.test.ts') });
  expect(found).toEqual([join(folder, 'mine.test.ts')]);
});
