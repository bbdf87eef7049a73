import { processorMs } from '../../base/platform/processor-time.js';

/** Why processes are given up: they have used all their CPU time, or they don't get any. */
export type Overdue = 'endless' | 'stalled';

/**
 * A timeout in CPU time, so that a busy machine only makes it longer. It counts from its first look, a tenth of the way
 * in: most work is over before that, and never pays for one.
 *
 * @param pids the processes whose time counts
 * @returns a function that cancels the timeout
 */
export function processorLimit(
  pids: readonly number[],
  limitMs: number,
  act: (why: Overdue) => void,
): () => void {
  const lookMs = limitMs / LOOKS;
  let lastMs: number | undefined;
  let workedMs = 0;
  let idleLooks = 0;
  const timer = setInterval(() => {
    const times = pids.flatMap((pid) => processorMs(pid) ?? []);
    const nowMs = times.length === 0 ? undefined : times.reduce((sum, ms) => sum + ms);
    workedMs +=
      nowMs === undefined ? lookMs * ASSUMED_SHARE : Math.max(0, nowMs - (lastMs ?? nowMs));
    idleLooks = nowMs !== undefined && nowMs === lastMs ? idleLooks + 1 : 0;
    lastMs = nowMs;
    if (workedMs < limitMs && idleLooks < MAX_IDLE_LOOKS) return;
    clearInterval(timer);
    act(workedMs < limitMs ? 'stalled' : 'endless');
  }, lookMs);
  return () => clearInterval(timer);
}

/** How often the CPU time is sampled within `limitMs` of real time. */
const LOOKS = 10;
/**
 * After so many looks in a row without any CPU time, a process counts as stalled. Timers don't catch up, so a laptop's
 * sleep or Ctrl-Z costs only one look.
 */
const MAX_IDLE_LOOKS = 4;
/** The part of a core that a process is taken to get if the system doesn't tell. */
const ASSUMED_SHARE = 1 / 8;
