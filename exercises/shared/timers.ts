import type { ProcessId, Trace } from '#harness';

/** Whether a timer of a process is running. */
export function isRunning(trace: Trace, id: ProcessId, timer: string): boolean {
  const last = trace.events.findLast(
    (event) =>
      event.process === id &&
      (event.kind === 'crash' || ('timer' in event && event.timer === timer)),
  );
  return last?.kind === 'timer-set';
}
