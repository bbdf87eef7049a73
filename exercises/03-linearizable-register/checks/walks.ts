import { majorityOf, Puppet, simulate, walkQuorums } from '#harness';
import { AbdRegister, operationTimeoutMs, Replica } from '../linearizable-register.ts';
import { asks, messages } from './cluster.ts';

// Bob does many operations in a row. A read is atomic if a majority must have its value when it returns.

export const reads = (): void => walk(12, ['read'], { isAtomic: false, timesOut: true });
export const writes = (): void =>
  walk(40, ['read', 'write', 'write'], { isAtomic: false, timesOut: true });
export const writeBacks = (): void =>
  walk(30, ['read', 'read', 'read', 'write'], { isAtomic: true, timesOut: false });
export const timeOuts = (): void =>
  walk(50, ['read', 'read', 'write'], { isAtomic: true, timesOut: true });

function walk(
  walks: number,
  ops: readonly ('read' | 'write')[],
  { isAtomic, timesOut }: { readonly isAtomic: boolean; readonly timesOut: boolean },
): void {
  walkQuorums(walks, (draw, nth) => {
    // Three replicas first, because their stories are shorter.
    const length = nth < walks / 3 ? 3 : (SIZES[nth % SIZES.length] as number);
    const quorum = majorityOf(Array.from({ length }, (_, i) => `r${i + 1}`));
    return {
      client: 'bob',
      writers: ['alice', 'carol'],
      timesOut,
      demands: [],
      patienceMs: operationTimeoutMs,
      task: () => ({ op: draw.pick(ops), quorum, isAtomic }),
      world: (latencyMs) =>
        simulate<Replica | AbdRegister | Puppet>({
          processes: Object.fromEntries(quorum.replicas.map((id) => [id, Replica])),
          clients: { bob: AbdRegister, alice: Puppet, carol: Puppet },
          latencyMs,
          messages,
        }),
      begins: (bob, { op }, value) => asks(op, value)(bob as AbdRegister),
    };
  });
}

/** With eleven, r1 is a part of the names r10 and r11. */
const SIZES = [5, 2, 5, 6, 4, 5, 1, 5, 4, 11, 5, 5, 3, 5, 4, 5, 5, 3, 5];
