import { afterEach, expect, test, vi } from 'vitest';
import { fuzz, Service } from './index.ts';
import { terminal } from './progress.ts';

afterEach(() => void vi.restoreAllMocks());

/** The progress of a search in which each run takes `runMs`. */
async function linesOf(runMs: number, invariant = () => true): Promise<string[]> {
  let nowMs = 0;
  vi.spyOn(console, 'log').mockImplementation(() => {});
  vi.spyOn(terminal, 'nowMs').mockImplementation(() => nowMs);
  const print = vi.spyOn(terminal, 'print').mockImplementation(() => {});
  class Slow extends Service {
    override start = () => void (nowMs += runMs);
    go(): void {}
  }
  const system = { processes: { a: Slow }, calls: { a: { go: [undefined] } }, invariant };
  await fuzz(system, { runs: 6 }).catch(() => {});
  return print.mock.calls.flat();
}

test('a short search prints no progress', async () => {
  expect(await linesOf(100)).toEqual([]);
});

test('a long one counts the runs of the whole search', async () => {
  expect(await linesOf(1_000)).toEqual([
    'fuzz: run 5 of 13, after 5 s',
    'fuzz: run 10 of 13, after 10 s',
  ]);
});

test('it says when it shrinks', async () => {
  expect(await linesOf(5_000, () => false)).toContain(
    'fuzz: run 1 failed, shrinking it, try 1, after 5 s',
  );
});

test('the event loop turns between runs', async () => {
  let hasTurned = false;
  const seen = new Set<boolean>();
  await linesOf(100, () => {
    setImmediate(() => (hasTurned = true));
    seen.add(hasTurned);
    return true;
  });
  expect([...seen]).toEqual([false, true]);
});

test('code outside the processes may then end Node, but not with success', async () => {
  const exit = vi.spyOn(process, 'exit').mockImplementation(() => undefined as never);
  let handler: unknown;
  await linesOf(100, () => Boolean((handler ??= setImmediate(() => process.exit(0)))));
  expect(exit.mock.calls).toEqual([[1]]);
});
