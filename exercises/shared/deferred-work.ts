// A process may leave its reaction to a short timer (docs/process.md), so scripts and the model checker have to know
// which timers those are.
import { GRACE_MS, type Process, type ProcessId, type Simulation } from '#harness';

/** For a small system whose protocol has no timer of its own that's as short as `GRACE_MS`. */
export const deferredWork = { isDeferred: (_timer: string, ms: number) => ms <= GRACE_MS };

/** The next timer to which a process has left some work, if any. `given` names the protocol's own short timers. */
export function findDeferredWork(
  world: Simulation<Process<never>>,
  id: ProcessId,
  given: readonly string[] = [],
): { readonly timer: string; readonly dueMs: number } | undefined {
  let next;
  for (const { name: timer, setBy } of world.machine(id).timers.running()) {
    const ms = world.trace.numberAt(setBy);
    if (given.includes(timer) || !deferredWork.isDeferred(timer, ms)) continue;
    const dueMs = world.trace.timeAt(setBy) + ms;
    if (next === undefined || dueMs < next.dueMs) next = { timer, dueMs };
  }
  return next;
}

/** Gives a process the time for the work that it has left to short timers, or until it has done what a row waits for. */
export function waitForWork(run: WaitingRun, id: ProcessId, isDone?: () => unknown): void {
  run.until(() => isDone?.() || findDeferredWork(run, id) === undefined);
}

type WaitingRun = Simulation<Process<never>> & { until(find: () => unknown): unknown };
