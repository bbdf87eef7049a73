import type { Reporter } from 'vitest/node';

/**
 * Calls back if a test file reports nothing for `limitMs`. Vitest's own time limit is a timer in the test's thread,
 * which an endless loop or a blocking child process never lets run.
 */
export function watchdog(limitMs: number, onHang: (file: string) => void): Reporter {
  const timers = new Map<string, NodeJS.Timeout>();
  return {
    onTestModuleQueued({ moduleId }) {
      timers.set(moduleId, setTimeout(onHang, limitMs, moduleId).unref());
    },
    // Vitest reports batches of events side by side, so a test's result may come after the end of its file.
    onTestCaseResult: ({ module }) => void timers.get(module.moduleId)?.refresh(),
    onTestModuleEnd({ moduleId }) {
      clearTimeout(timers.get(moduleId));
      timers.delete(moduleId);
    },
  };
}
