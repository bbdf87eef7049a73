import { join, sep } from 'node:path';
import { expect, test } from 'vitest';
import { save } from '../system/save.ts';
import { makeTemporaryFolder } from '../system/temporary-folder.ts';
import { compiledFolder } from './compiled.js';

test.for(['node_modules/.package-lock.json', 'package-lock.json'])(
  'the harness is compiled again when %s names another version of a package',
  (record) => {
    const root = makeTemporaryFolder() + sep;
    save(join(root, 'harness/index.ts'), '');
    const withoutRecord = compiledFolder(root);
    const [installed, reinstalled, upgraded] = ['4.10.2', '4.10.2', '4.11.1'].map((version) => {
      save(join(root, record), JSON.stringify({ packages: { 'fast-check': { version } } }));
      return compiledFolder(root);
    });
    expect(reinstalled).toBe(installed);
    expect(new Set([withoutRecord, installed, upgraded]).size).toBe(3);
  },
);

test.for([
  ['engine/simulator/network.ts', true],
  ['apps/playground/browser/main.ts', true],
  ['web/page.css', true],
  ['engine/simulator/network.test.ts', false],
] as const)('whether a change to %s discards the cache: %s', ([file, discards]) => {
  const root = makeTemporaryFolder() + sep;
  save(join(root, 'harness', file), 'before');
  const before = compiledFolder(root);
  save(join(root, 'harness', file), 'and after');
  expect(compiledFolder(root) !== before).toBe(discards);
});
