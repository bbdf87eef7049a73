import { afterEach, expect, test, vi } from 'vitest';
import type { TestCase, TestModule } from 'vitest/node';
import { watchdog } from './watchdog.ts';

afterEach(() => vi.useRealTimers());

test('names the file that hangs, and neither one that is slow nor one that has ended', () => {
  vi.useFakeTimers();
  const named: string[] = [];
  const reporter = watchdog(100, (file) => named.push(file));
  const [hangs, slow, ended] = ['hangs', 'slow', 'ended'].map(
    (moduleId) => ({ moduleId }) as TestModule,
  ) as [TestModule, TestModule, TestModule];
  for (const module of [hangs, slow, ended]) void reporter.onTestModuleQueued?.(module);
  vi.advanceTimersByTime(60);
  void reporter.onTestCaseResult?.({ module: slow } as TestCase);
  void reporter.onTestModuleEnd?.(ended);
  vi.advanceTimersByTime(60);
  expect(named).toEqual(['hangs']);
});

test("a result that's reported after the end of its file doesn't make that file hang", () => {
  vi.useFakeTimers();
  const onHang = vi.fn();
  const reporter = watchdog(100, onHang);
  const module = { moduleId: 'ended' } as TestModule;
  void reporter.onTestModuleQueued?.(module);
  void reporter.onTestModuleEnd?.(module);
  void reporter.onTestCaseResult?.({ module } as TestCase);
  vi.advanceTimersByTime(200);
  expect(onHang).not.toHaveBeenCalled();
});
