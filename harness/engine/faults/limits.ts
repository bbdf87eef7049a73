// The limits within which the fault strategies of a storm (see nemesis.ts) choose their faults, and how long one lasts.
import type { ProcessId } from '../simulator/process.ts';
import type { Draw } from './lists.ts';
import type { DrawnKind } from './plan.ts';

/** What a nemesis may do in one run. */
export interface Limits {
  readonly kinds: readonly DrawnKind[];
  readonly mayCrash: readonly ProcessId[];
  /** The processes that the fault 'database-restart' may hit. */
  readonly databases: readonly ProcessId[];
  /** The processes that may crash without a restart, even all in one run. */
  readonly mayStayDown: readonly ProcessId[];
  /** A longer fault would take too many steps to simulate. */
  readonly affordableMs: number;
  /**
   * The longest outage. Faults that overlap count as one outage, and an equally long time without faults follows it.
   */
  readonly maxFaultMs: number;
}

/**
 * Draws the length of a fault in ms: up to `scale` times `timerMs`, within the limits, and at least a quarter of that.
 */
export function drawLength(draw: Draw, limits: Limits, scale: number, timerMs: number): number {
  const { maxFaultMs, affordableMs } = limits;
  const longestMs = maxFaultMs < Infinity ? maxFaultMs : Math.max(LONG_FAULT_MS, 4 * timerMs);
  const most = Math.min(timerMs * scale, longestMs, affordableMs);
  return draw.integer(Math.floor(most / 4), Math.ceil(most));
}

/**
 * The lengths of faults are multiples of the code's timers. This one stands in if the code has set none that's longer.
 */
export const USUAL_TIMER_MS = 50;
/** The usual limit on a fault's length. A test's `maxFaultMs` replaces it, and a very long timer raises it. */
export const LONG_FAULT_MS = 120_000;
