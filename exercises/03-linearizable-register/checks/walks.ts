// Walks are model-based tests of one client, bob: random operations, while others write and messages get lost, come late
// or come again. exercises/shared/quorum-walk/ plays and judges them. This file chooses their clusters and operations.
import { declareRules } from '#harness';
import { majorityOf } from '../../shared/quorum-invariants.ts';
import { QUORUM_WALK_RULES } from '../../shared/quorum-walk/monitor.ts';
import type { Network, Task } from '../../shared/quorum-walk/moves.ts';
import { walkLong, walkQuorums } from '../../shared/quorum-walk/walker.ts';
import { AbdRegister, operationTimeoutMs, Replica, type Value } from '../linearizable-register.ts';
import { beginRequest, messages, OVERTIME_MS } from './cluster.ts';

declareRules(QUORUM_WALK_RULES);

/** Both kinds of read call the same code. Only an `atomic read` is checked for its write-back, which people add last. */
type Kind = 'read' | 'atomic read' | 'write';

/** The numbers of replicas, in turn. With eleven, r1 is a part of the names r10 and r11. */
const SIZES = [5, 2, 5, 6, 4, 5, 1, 5, 4, 11, 5, 5, 3, 5, 4, 5, 5, 3, 5];

/** For an `example`: so many walks. Bob does these operations in a random order. */
export const walks = (count: number, network: Network, kinds: readonly Kind[]) => (): void =>
  walkQuorums(count, (draw, nth) => {
    // Three replicas first, because their counterexamples are shorter.
    const size = nth < count / 3 ? 3 : (SIZES[nth % SIZES.length] as number);
    return walkOptions(size, network, () => draw.pick(kinds));
  });

/** One long walk, to catch fixed-size caches: hundreds of reads, whose write-backs reach no majority. */
export const longLife = (): void =>
  walkLong(() => walkOptions(3, 'partitioned', () => 'atomic read'));

function walkOptions(size: number, network: Network, nextKind: () => Kind) {
  const quorum = majorityOf(Array.from({ length: size }, (_, i) => `r${i + 1}`));
  return {
    client: 'bob',
    Client: AbdRegister,
    replicas: quorum.replicas,
    Replica,
    writers: ['alice', 'carol'],
    network,
    messages,
    demands: [],
    patienceMs: operationTimeoutMs,
    overtimeMs: OVERTIME_MS,
    task: (): Task => {
      const kind = nextKind();
      return { op: kind === 'write' ? 'write' : 'read', quorum, isAtomic: kind === 'atomic read' };
    },
    begins: (client: AbdRegister, { op }: Task, value: Value) => beginRequest(op, value)(client),
  };
}
