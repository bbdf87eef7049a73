import { chmodSync, readdirSync, renameSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { makeTemporaryFolder } from './temporary-folder.ts';
import { watcherOf, watchFile } from './watch-file.ts';

test.for<readonly [string, number, (file: string) => void]>([
  ['new text', 1, (file) => writeFileSync(file, 'new')],
  ['the same text, saved again', 1, (file) => writeFileSync(file, 'old')],
  ['a new name', 1, (file) => renameSync(file, `${file}x`)],
  // As a read on Windows: the system reports it, and the file is what it was.
  ['an event without a change', 0, (file) => chmodSync(file, 0o444)],
])('%s counts as %i saves', async ([, saves, act]) => {
  const folder = makeTemporaryFolder();
  const file = join(folder, 'attempt.ts');
  writeFileSync(file, 'old');
  utimesSync(file, 1e9, 1e9);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const saved = vi.fn();
  onTestFinished(watchFile(file, saved, () => readdirSync(folder).map((it) => join(folder, it))));
  await new Promise((reported) => {
    const watcher = watcherOf(folder, () => setImmediate(reported));
    onTestFinished(() => watcher?.close());
    act(file);
  });
  vi.advanceTimersByTime(2_000);
  expect(saved).toHaveBeenCalledTimes(saves);
});
