import type { Reporter, TestModule } from 'vitest/node';

/**
 * Calls back if a test file reports nothing for `limitMs`. Vitest's own time limit is a timer in the test's thread,
 * which an endless loop or a blocking child process never lets run.
 */
export function watchdog(limitMs: number, onHang: (file: string) => void): Reporter {
  const timers = new Map<string, NodeJS.Timeout>();
  const restart = ({ moduleId }: TestModule) => {
    clearTimeout(timers.get(moduleId));
    timers.set(moduleId, setTimeout(onHang, limitMs, moduleId).unref());
  };
  return {
    onTestModuleQueued: restart,
    onTestCaseResult: ({ module }) => restart(module),
    onTestModuleEnd: ({ moduleId }) => clearTimeout(timers.get(moduleId)),
  };
}
