import { symlinkSync } from 'node:fs';
import { join, sep } from 'node:path';
import { expect, test } from 'vitest';
import { save } from '../system/save.ts';
import { makeTemporaryFolder } from '../system/temporary-folder.ts';
import { compiledFolder } from './compiled.js';

test.for(['node_modules/.package-lock.json', 'package-lock.json'])(
  'the harness is compiled again when %s names another version of a package',
  (record) => {
    const root = makeTemporaryFolder() + sep;
    for (const folder of ['harness', 'exercises/shared']) save(join(root, folder, 'index.ts'), '');
    const withoutRecord = compiledFolder(root);
    const [installed, reinstalled, upgraded] = ['4.10.2', '4.10.2', '4.11.1'].map((version) => {
      save(join(root, record), JSON.stringify({ packages: { 'fast-check': { version } } }));
      return compiledFolder(root);
    });
    expect(reinstalled).toBe(installed);
    expect(new Set([withoutRecord, installed, upgraded]).size).toBe(3);
  },
);

test('the harness is compiled again when a file changes in a folder that a link leads to', () => {
  const root = makeTemporaryFolder() + sep;
  for (const folder of ['harness', 'exercises/shared', 'elsewhere'])
    save(join(root, folder, 'index.ts'), '');
  for (const name of ['elsewhere', 'missing'])
    symlinkSync(join(root, name), join(root, 'exercises/shared', name), 'junction');
  const before = compiledFolder(root);
  save(join(root, 'elsewhere/index.ts'), '// A comment.');
  expect(compiledFolder(root)).not.toBe(before);
});
