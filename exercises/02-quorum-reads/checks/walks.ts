import {
  type Demand,
  type Draw,
  type ProcessId,
  type Quorum,
  Puppet,
  simulate,
  type Task,
  walkQuorums,
} from '#harness';
import { Client, operationTimeoutMs, Replica } from '../quorum-reads.ts';
import { asks, messages, quorumsOf, REPLICAS } from './cluster.ts';

// Bob does many operations in a row, each with its own key, R and W. A walk only uses the steps that its
// guarantee needs.

export const reads = (): void => walk(20, ['read'], false);
export const writes = (): void => walk(25, ['read', 'write', 'write'], false);
export const timeOuts = (): void => walk(70, ['read', 'write', 'write'], true);
export const repairs = (): void => walk(40, ['read', 'read', 'read', 'write'], true, 'repairs');

function walk(
  walks: number,
  ops: readonly ('read' | 'write')[],
  timesOut: boolean,
  ...demands: readonly Demand[]
): void {
  walkQuorums<Replica | Client | Puppet, Task & { readonly key: string }>(walks, (draw, nth) => {
    // Small clusters first, because their stories are shorter.
    const N = nth < walks / 2 ? 3 : draw.pick([1, 2, 4, 4, 5, 5, 5]);
    const keys = draw.pick([['x'], ['x', 'y'], ['x', 'y'], ['x', 'X', 'x.1']]);
    const elsewhere = draw.chance(3) ? REPLICAS.slice(-3) : REPLICAS.slice(0, N);
    const [usual, others] = [overlapping(REPLICAS.slice(0, N), draw), overlapping(elsewhere, draw)];
    return {
      client: 'bob',
      writers: ['alice', 'carol'],
      timesOut,
      demands: ['no shortcuts', ...demands],
      patienceMs: operationTimeoutMs,
      task: () => {
        const key = draw.pick(keys);
        return { op: draw.pick(ops), key, quorum: draw.pick(key === 'x' ? usual : others) };
      },
      world: (latencyMs) =>
        simulate<Replica | Client | Puppet>({
          processes: Object.fromEntries(REPLICAS.map((id) => [id, Replica])),
          clients: { bob: Client, alice: Puppet, carol: Puppet },
          latencyMs,
          messages,
        }),
      begins: (bob, { op, key, quorum }, value) => asks({ op, key, value }, quorum)(bob as Client),
    };
  });
}

/** Quorums of which every R overlaps every W. Half of them are no larger than needed. */
function overlapping(replicas: readonly ProcessId[], draw: Draw): readonly Quorum[] {
  const R = draw.integer(1, replicas.length);
  const W = replicas.length + 1 - R;
  const larger = quorumsOf(replicas.length).filter((each) => each.R >= R && each.W >= W);
  return larger.flatMap((each) => [
    { replicas, R, W },
    { ...each, replicas },
  ]);
}
