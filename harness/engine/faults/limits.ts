import type { ProcessId } from '../simulator/process.ts';
import type { Draw } from './lists.ts';
import type { DrawnKind } from './plan.ts';

/** What a nemesis may do in one run. */
export interface Limits {
  readonly kinds: readonly DrawnKind[];
  readonly mayCrash: readonly ProcessId[];
  /** All of these may crash for good. */
  readonly mayStayDown: readonly ProcessId[];
  /** A longer fault would take too many steps to simulate. */
  readonly affordableMs: number;
  /** The longest outage. Faults that overlap count as one, and as much calm time follows. */
  readonly maxFaultMs: number;
}

/** The length of a fault in ms: up to `scale` times a timer. */
export function drawLength(draw: Draw, limits: Limits, scale: number, timerMs: number): number {
  const { maxFaultMs, affordableMs } = limits;
  const longestMs = maxFaultMs < Infinity ? maxFaultMs : Math.max(LONG_FAULT_MS, 4 * timerMs);
  const most = Math.min(timerMs * scale, longestMs, affordableMs);
  return draw.integer(Math.floor(most / 4), Math.ceil(most));
}

/** The measure of faults for code without a longer timer. */
export const USUAL_TIMER_MS = 50;
/** Only `maxFaultMs`, or a timer of that order, makes a fault longer. */
export const LONG_FAULT_MS = 120_000;
