// Walks are model-based tests of one node, n1: random operations, while others write and messages get lost, come late
// or come again. exercises/shared/quorum-walk/ plays and judges them. This file chooses their clusters and operations.
import { declareRules } from '#harness';
import { majorityOf } from '../../shared/quorum-invariants.ts';
import { QUORUM_WALK_RULES } from '../../shared/quorum-walk/monitor.ts';
import type { Task } from '../../shared/quorum-walk/moves.ts';
import { walkQuorums } from '../../shared/quorum-walk/walker.ts';
import { type Mode, Node, operationTimeoutMs } from '../cap-lab.ts';
import { isLocal, messages, request } from './cluster.ts';

declareRules(QUORUM_WALK_RULES);

type Kind = `${Mode} ${'read' | 'write'}`;

/** For an `example`: so many walks. n1 does these operations in a random order, and restarts now and then. The numbers are their weights. */
export const walks = (count: number, mix: Partial<Record<Kind, number>>) => (): void => {
  const kinds = Object.entries(mix).flatMap(([kind, weight]) => Array<string>(weight).fill(kind));
  walkQuorums<Node, Task & { readonly mode: Mode }>(count, (draw, nth) => {
    // Three nodes first, because their counterexamples are shorter.
    const length = nth < count / 3 ? 3 : draw.pick([2, 4, 4, 5, 5, 5, 7]);
    const replicas = Array.from({ length }, (_, i) => `n${i + 1}`);
    return {
      client: 'n1',
      Client: Node,
      replicas,
      Replica: Node,
      writers: ['carol', 'olga'],
      network: 'lossy',
      messages,
      // With 'tells all', a local write has to be sent to every other node, although it waits for none.
      demands: kinds.every((kind) => kind.startsWith('local')) ? ['tells all'] : [],
      patienceMs: operationTimeoutMs,
      task: () => {
        const [mode, op] = draw.pick(kinds).split(' ') as [Mode, 'read' | 'write'];
        const quorum = isLocal(mode, op) ? { replicas, R: 1, W: 1 } : majorityOf(replicas);
        return { op, mode, quorum, isAtomic: mode === 'atomic' };
      },
      begins: (node, { op, mode }, value) =>
        request(mode, op === 'read' ? undefined : value).act(node),
    };
  });
};
