import type { Fault, FaultPlan, ProcessId } from '#harness';

type Ids = readonly ProcessId[];

/**
 * Well-known network partitions, as fault plans. Each starts at `atMs` and lasts for `forMs` (virtual time). Without
 * `forMs`, it never ends.
 *
 * ```ts
 * scenarios.chain(['n1', 'n2', 'n3'], 1000); // → [{ kind: 'partition', groups: [['n1'], ['n3']], atMs: 1000 }]
 * ```
 */
export const scenarios = {
  /** Cuts one process off from all the others. */
  alone: (id: ProcessId, ids: Ids, atMs = 0, forMs?: number): FaultPlan => [
    partition([[id], ids.filter((other) => other !== id)], atMs, forMs),
  ],

  /** Each process only reaches its neighbours in the list: n1 – n2 – n3. */
  chain: (ids: Ids, atMs = 0, forMs?: number): FaultPlan =>
    ids.flatMap((a, i) => ids.slice(i + 2).map((b) => partition([[a], [b]], atMs, forMs))),

  /** Every process only reaches the first one. */
  hub: ([, ...spokes]: Ids, atMs = 0, forMs?: number): FaultPlan => [
    partition(
      spokes.map((id) => [id]),
      atMs,
      forMs,
    ),
  ],

  /**
   * Quorum loss (Omni-Paxos, EuroSys 2023): each server only reaches the hub, even the leader. So the leader has lost
   * its majority. The hub has one, but it still hears the leader, so it doesn't campaign.
   */
  quorumLoss: (
    { hub, leader }: { readonly hub: ProcessId; readonly leader: ProcessId },
    ids: Ids,
    atMs = 0,
    forMs?: number,
  ): FaultPlan => scenarios.hub(hubFirst(hub, leader, ids), atMs, forMs),

  /** One process can send, but receives nothing. */
  deaf: (id: ProcessId, ids: Ids, atMs = 0, forMs?: number): FaultPlan =>
    ids
      .filter((other) => other !== id)
      .map((from): Fault => ({ kind: 'cut', from, to: id, atMs, ...lasting(forMs) })),

  /** The link between two processes fails for `downMs`, then works for `upMs`, and so on, `times` times. */
  flapping: (
    a: ProcessId,
    b: ProcessId,
    { atMs, downMs, upMs, times }: { atMs: number; downMs: number; upMs: number; times: number },
  ): FaultPlan =>
    Array.from({ length: times }, (_, i) =>
      partition([[a], [b]], atMs + i * (downMs + upMs), downMs),
    ),
} as const;

function hubFirst(hub: ProcessId, leader: ProcessId, ids: Ids): Ids {
  if (hub === leader) throw new RangeError(`the leader ${leader} cannot be the hub as well`);
  return [hub, ...ids.filter((id) => id !== hub)];
}

function partition(groups: readonly Ids[], atMs: number, forMs: number | undefined): Fault {
  return { kind: 'partition', groups, atMs, ...lasting(forMs) };
}

function lasting(forMs: number | undefined): { forMs?: number } {
  return forMs === undefined ? {} : { forMs };
}
