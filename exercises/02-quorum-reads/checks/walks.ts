// Walks are model-based tests of one client, bob: random operations, while others write and messages get lost, come late
// or come again. exercises/shared/quorum-walk/ plays and judges them. This file chooses their clusters and operations.
// `draw.chance(n)` is true one time in n.
import { declareRules, type Draw, type ProcessId } from '#harness';
import { majorityOf, type Quorum } from '../../shared/quorum-invariants.ts';
import type { Network, Task } from '../../shared/quorum-walk/moves.ts';
import { QUORUM_WALK_RULES, type Requirement } from '../../shared/quorum-walk/monitor.ts';
import { walkLong, walkQuorums } from '../../shared/quorum-walk/walker.ts';
import { Client, operationTimeoutMs, Replica, type Value } from '../quorum-reads.ts';
import { beginRequest, messages, OVERTIME_MS, quorumsOf, REPLICAS } from './cluster.ts';

declareRules(QUORUM_WALK_RULES);

type KeyTask = Task & { readonly key: string };

/** What all walks have in common. */
const bob = {
  client: 'bob',
  writers: ['alice', 'carol'],
  Client,
  Replica,
  messages,
  patienceMs: operationTimeoutMs,
  overtimeMs: OVERTIME_MS,
  begins: (client: Client, { op, key, quorum }: KeyTask, value: Value) =>
    beginRequest({ op, key, value }, quorum)(client),
};

/** These catch a client that looks for a name in a text: r1 is a part of r10. */
const SIMILAR_NAMES = ['r11', 'r1', 'r10', 'r2', 'r12'];

export interface QuorumWalks {
  readonly count: number;
  readonly network: Network;
  readonly ops: readonly Task['op'][];
  readonly alsoDemands?: readonly Requirement[];
}

/** For an `example`: so many walks. Bob does these operations in a random order, each with its own key, replicas, R and W. */
export function walks(
  { count, network, ops, alsoDemands: more = [] }: QuorumWalks,
  rules?: readonly string[],
) {
  // 'no shortcuts': a read returns one of its replies, and a write makes a version, even for the value that it found.
  const demands: Requirement[] = ['no shortcuts', ...more];
  return (): void =>
    walkQuorums<Client, KeyTask>(count, (draw, nth) => {
      // Small clusters first, because their counterexamples are shorter.
      const isPlain = nth < count / 2;
      const N = isPlain ? 3 : draw.pick([1, 2, 4, 4, 5, 5, 5]);
      const keys = draw.pick([['x'], ['x', 'y'], ['x', 'y'], ['x', 'X', 'x.1']]);
      const replicas = !isPlain && nth % 2 === 0 ? SIMILAR_NAMES : REPLICAS;
      // In the last walks, keys move between two groups of replicas.
      const isMoving = nth >= 0.8 * count;
      const elsewhere = draw.chance(3) || isMoving ? replicas.slice(-3) : replicas.slice(0, N);
      // The quorums for the key x, and those for the other keys, which may be on other replicas.
      const usual = anyQuorums(replicas.slice(0, N), network, draw);
      const others = anyQuorums(elsewhere, network, draw);
      const task = () => {
        const key = draw.pick(keys);
        const isUsual = isMoving ? draw.chance(2) : key === 'x';
        return { op: draw.pick(ops), key, quorum: draw.pick(isUsual ? usual : others) };
      };
      return { ...bob, replicas, network, demands, rules, task };
    });
}

/** One long walk, to catch fixed-size caches. Bob writes many keys in turn, and then the first ones again. None of his values reaches a majority. */
export function manyKeys(rules?: readonly string[]): void {
  const quorum = majorityOf(REPLICAS.slice(0, 3));
  walkLong<Client, KeyTask>((length) => ({
    ...bob,
    replicas: quorum.replicas,
    network: 'partitioned',
    demands: ['no shortcuts'],
    rules,
    // The last fifth of the writes go to the first keys again.
    task: (nth) => ({ op: 'write', key: `k${nth % Math.ceil(0.8 * length)}`, quorum }),
  }));
}

/** The quorums of one walk. Mostly, every R overlaps every W, and half of them are no larger than needed. */
function anyQuorums(
  replicas: readonly ProcessId[],
  network: Network,
  draw: Draw,
): readonly Quorum[] {
  // A write needs a version of its own even if quorums don't overlap. The step about time-outs teaches that, so
  // the mild walks of earlier steps leave it out.
  if (draw.chance(8) && network !== 'mild') return [{ replicas, R: 1, W: 1 }];
  const R = draw.integer(1, replicas.length);
  const W = replicas.length + 1 - R;
  const larger = quorumsOf(replicas.length).filter((each) => each.R >= R && each.W >= W);
  return larger.flatMap((each) => [
    { replicas, R, W },
    { ...each, replicas },
  ]);
}
