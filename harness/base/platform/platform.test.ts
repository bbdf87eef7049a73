import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join, sep } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { save } from '../../workspace/system/save.ts';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { copy, remove, removeFile } from './files.js';
import { isSamePath } from './real-path.js';
import { interrupt } from './signals.js';

/** A folder with an umlaut in its name, and `from/deep/ü.txt` in it. */
function filled(): (...path: readonly string[]) => string {
  const folder = join(makeTemporaryFolder(), 'Zoë Müller');
  save(join(folder, 'from/deep/ü.txt'), 'mine');
  return (...path) => join(folder, ...path);
}

test('a copy has every file and every empty folder, and gets the folders above it', () => {
  const at = filled();
  mkdirSync(at('from/empty'));
  copy(at('from'), at('new/to'));
  copy(at('from/deep/ü.txt'), at('other/one.txt'));
  expect(readdirSync(at('new/to')).toSorted()).toEqual(['deep', 'empty']);
  for (const file of ['new/to/deep/ü.txt', 'other/one.txt'])
    expect(readFileSync(at(file), 'utf8')).toBe('mine');
});

test("a folder is removed with all that's in it, and what isn't there is no error", () => {
  const at = filled();
  for (const path of ['from/deep/ü.txt/below a file', 'from', 'from']) remove(at(path));
  removeFile(at('from'));
  expect(readdirSync(at())).toEqual([]);
});

test('what should be a file is kept if it is a folder', () => {
  const at = filled();
  expect(() => removeFile(at('from'))).toThrow(/EISDIR|EPERM/);
  expect(existsSync(at('from/deep/ü.txt'))).toBe(true);
});

test('a link is the same path as its target, and removing it keeps the target', () => {
  const at = filled();
  mkdirSync(at('links'));
  symlinkSync(at('from'), at('links/link'), 'junction');
  expect(isSamePath(at('links/link/deep'), at('from/deep'))).toBe(true);
  remove(at('links'));
  expect([existsSync(at('links')), existsSync(at('from/deep/ü.txt'))]).toEqual([false, true]);
});

test('slashes and dots make no other path, and another name does', () => {
  const at = filled();
  expect(isSamePath(`${at('from').replaceAll(sep, '/')}/deep/../`, at('from'))).toBe(true);
  expect(isSamePath(at('from/deep'), at('from'))).toBe(false);
  expect(isSamePath(at('missing'), at('also missing'))).toBe(false);
});

test('Ctrl-C reaches the listeners without a signal, which on Windows would skip them', () => {
  const listener = vi.fn();
  const emit = vi
    .spyOn(process, 'emit')
    .mockImplementation((name) => (listener(name), true) as never);
  const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
  onTestFinished(() => void vi.restoreAllMocks());
  interrupt();
  expect([listener.mock.calls, kill.mock.calls]).toEqual([[['SIGINT']], []]);
  emit.mockReturnValue(false as never);
  interrupt();
  expect(kill.mock.calls).toEqual([[process.pid, 'SIGINT']]);
});
