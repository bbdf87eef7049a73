import type { Process } from '../../engine/simulator/process.ts';
import type { Simulation } from '../../engine/simulator/simulation.ts';

/** Runs a world until a condition is true, or time is up. Returns whether it became true. */
export function waitUntil<P extends Process<never>>(
  world: Simulation<P>,
  isTrue: () => boolean,
  atMostMs: number,
): boolean {
  const endMs = world.nowMs + atMostMs;
  while (!isTrue() && world.nowMs < endMs) world.runFor(STEP_MS);
  return isTrue();
}

/** How often `waitUntil` looks at its condition: the latency of a message on a calm network. */
const STEP_MS = 10;
