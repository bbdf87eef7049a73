import { randomUUID } from 'node:crypto';
import { readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { removeFile } from '../../base/platform/files.js';
import { makeTemporaryFolder } from '../system/temporary-folder.ts';
import { cached, type Make, skipCache } from './cached.ts';
import { cacheFolder } from './compiled.js';

/** A new entry. `get` returns its value, and `made` counts how often that had to be made. */
function entryOf<Value>(make: Make<Value>) {
  const name = randomUUID();
  const entry = {
    made: 0,
    file: join(cacheFolder(), 'built', name),
    get: (key?: string) => cached(name, (dependOn) => (entry.made++, make(dependOn)), key),
  };
  onTestFinished(() => removeFile(entry.file));
  return entry;
}

/** An entry whose value is the text of a new file. */
function entryOfFile(text: string) {
  const source = join(makeTemporaryFolder(), 'source.txt');
  writeFileSync(source, text);
  const entry = entryOf(async (dependOn) => {
    dependOn(source);
    return readFileSync(source, 'utf8');
  });
  return { source, entry };
}

test('a value is made once, and again when its file or its key has changed', async () => {
  const { source, entry } = entryOfFile('one');
  expect([await entry.get(), await entry.get(), entry.made]).toEqual(['one', 'one', 1]);
  writeFileSync(source, 'three');
  expect([await entry.get(), entry.made]).toEqual(['three', 2]);
  await entry.get('another key');
  expect(entry.made).toBe(3);
});

test('a change counts even if it keeps the size and the modification time, as unpacking an archive can', async () => {
  const { source, entry } = entryOfFile('one');
  utimesSync(source, 1, 1);
  await entry.get();
  const { ctimeMs } = statSync(source);
  // The clock of a file system only moves every few milliseconds.
  while (statSync(source).ctimeMs === ctimeMs) writeFileSync(source, 'two');
  utimesSync(source, 1, 1);
  expect(await entry.get()).toBe('two');
});

test.for(['is cached already', 'is made meanwhile'])(
  'a value depends on the files of another one that %s',
  async (how) => {
    const { source, entry: inner } = entryOfFile('one');
    if (how === 'is cached already') await inner.get();
    const outer = entryOf(async () => `${await inner.get()}!`);
    await outer.get();
    writeFileSync(source, 'three');
    expect(await outer.get()).toBe('three!');
  },
);

test("a value that skips the cache isn't kept, and neither is one that's made from it", async () => {
  const inner = entryOf(async () => skipCache());
  const outer = entryOf(() => inner.get());
  await outer.get();
  await outer.get();
  expect([inner.made, outer.made]).toEqual([2, 2]);
});

test.for<[string, (text: string) => string]>([
  ['empty', () => ''],
  ['cut off', (text) => text.slice(0, -5)],
  ['changed, and still JSON', (text) => text.replace('right', 'wrong')],
  ['zeros', (text) => '\0'.repeat(text.length)],
])('an entry that is %s is made again', async ([, damage]) => {
  const entry = entryOf(async () => 'right');
  await entry.get();
  writeFileSync(entry.file, damage(readFileSync(entry.file, 'utf8')));
  expect([await entry.get(), await entry.get(), entry.made]).toEqual(['right', 'right', 2]);
});
