// The network partitions of this lesson, as fault plans. Each starts at `atMs`, and only the flapping link ever heals.
import type { Fault, FaultPlan, ProcessId } from '#harness';

type Ids = readonly ProcessId[];

export const scenarios = {
  /** Cuts one process off from all the others. */
  alone: (id: ProcessId, ids: Ids, atMs: number): FaultPlan => [
    partition([[id], ids.filter((other) => other !== id)], atMs),
  ],

  /** Each process only reaches its neighbours in the list: n1 – n2 – n3. */
  chain: (ids: Ids, atMs: number): FaultPlan =>
    ids.flatMap((a, i) => ids.slice(i + 2).map((b) => partition([[a], [b]], atMs))),

  /** Every process only reaches the first one. */
  hub: ([, ...spokes]: Ids, atMs: number): FaultPlan => [
    partition(
      spokes.map((id) => [id]),
      atMs,
    ),
  ],

  /** One process can send, but receives nothing. */
  deaf: (id: ProcessId, ids: Ids, atMs: number): FaultPlan =>
    ids.filter((other) => other !== id).map((from) => ({ kind: 'cut', from, to: id, atMs })),

  /** The link between two processes fails for `downMs`, then works for `upMs`, and so on, `times` times. */
  flapping: (
    a: ProcessId,
    b: ProcessId,
    { atMs, downMs, upMs, times }: { atMs: number; downMs: number; upMs: number; times: number },
  ): FaultPlan =>
    Array.from({ length: times }, (_, i) => ({
      kind: 'partition',
      groups: [[a], [b]],
      atMs: atMs + i * (downMs + upMs),
      forMs: downMs,
    })),
} as const;

function partition(groups: readonly Ids[], atMs: number): Fault {
  return { kind: 'partition', groups, atMs };
}
