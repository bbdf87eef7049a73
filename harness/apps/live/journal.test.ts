import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { DiskContents } from '../../engine/simulator/disk.ts';
import { Journal } from './journal.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';

const folder = makeTemporaryFolder('journal ');
const journals: Journal[] = [];
afterAll(async () => {
  // Windows keeps a folder while a file in it is open.
  for (const journal of journals) {
    journal.close();
    await new Promise<void>((resolve) => journal.whenSafe(resolve));
  }
});

/** A process starts: a new disk with everything that its file has. */
function started(name: string) {
  const journal = new Journal(join(folder, name));
  journals.push(journal);
  const disk = new DiskContents();
  journal.load(disk);
  const flush = () => {
    journal.flush(disk);
    disk.flush();
  };
  return { disk, flush, journal };
}

test('keeps what was flushed, and nothing else', () => {
  const first = started('a');
  first.disk.write('term', 3);
  first.disk.append('log', 'x');
  first.flush();
  first.disk.append('log', 'y');
  const second = started('a');
  expect([second.disk.read('term'), second.disk.read('log')]).toEqual([3, 'x']);
  second.disk.write('votes', ['s1']);
  second.flush();
  expect(started('a').disk.read('votes')).toEqual(['s1']);
});

test('forgets an entry that was only half written, and goes on after the last whole one', () => {
  const first = started('b');
  first.disk.write('term', 3);
  first.flush();
  appendFileSync(join(folder, 'b'), Buffer.from([200, 0, 0, 0, 1, 2, 3]));
  const second = started('b');
  expect(second.disk.read('term')).toBe(3);
  second.disk.write('term', 4);
  second.flush();
  expect(started('b').disk.read('term')).toBe(4);
});

test('what waits for a sync goes on in order, and not before the disk has answered', async () => {
  const { disk, journal } = started('c');
  const done: string[] = [];
  disk.write('term', 3);
  journal.write(disk);
  journal.whenSafe(() => done.push('first'));
  await Promise.resolve();
  journal.whenSafe(() => done.push('second'));
  await Promise.resolve();
  expect(done).toEqual([]);
  await new Promise<void>((resolve) => journal.whenSafe(resolve));
  expect(done).toEqual(['first', 'second']);
});
