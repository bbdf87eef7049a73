import type { ClientOperation, ProcessId } from '#harness';

/** The replicas that keep a value, and the number of them that a read (R) and a write (W) wait for. */
export interface Quorum {
  readonly replicas: readonly ProcessId[];
  readonly R: number;
  readonly W: number;
}

/** Reads and writes wait for a majority of these replicas. */
export function majorityOf(replicas: readonly ProcessId[]): Quorum {
  const majority = Math.floor(replicas.length / 2) + 1;
  return { replicas, R: majority, W: majority };
}

export type QuorumOf = (operation: ClientOperation) => Quorum;
