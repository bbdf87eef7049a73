// Generated runs: shoppers change their cart at three replicas, while the network is partitioned, slow or repeats messages.
import {
  cover,
  type FaultPlan,
  percentsOf,
  simulate,
  type Situations,
  type Trace,
  type Violation,
} from '#harness';
import { itemsIn } from '../version-vectors.ts';
import { cartOf, cluster, type Noted, replicas } from './cluster.ts';
import { orderOf } from './order.ts';
import { itemsInWords } from './wording.ts';

/** A shopper adds or removes an item at the replica `by`. */
interface Click {
  readonly atMs: number;
  readonly by: string;
  readonly does: 'add' | 'remove';
  readonly item: string;
}

export const inWords = ({ atMs, by, does, item }: Click) => `at ${atMs} ms ${by} ${does}s ${item}`;

/** What the runs have to reach for a pass to mean something: the least percentage of runs, and how to recognise one. */
const situations: Situations<Trace> = {
  'a partition lost a cart': [
    10,
    (trace) => trace.all('cut').length > 0 && trace.all('lose').length > 0,
  ],
  'an add and a remove of one item were concurrent': [
    20,
    (trace) => {
      const notes = trace.all('note').map(({ about }) => about as Noted | undefined);
      const all = (does: string) => notes.filter((each): each is Noted => each?.does === does);
      const race = (a: Noted, b: Noted) =>
        a.what === b.what && orderOf(a.reached, b.reached) === 'concurrent';
      return all('remove').some((remove) => all('add').some((add) => race(add, remove)));
    },
  ],
};

export const covers = percentsOf(situations);

/** After each click, the replica sends its cart to the others. When the faults are over, each does so once more. */
export function inShop({ faults, clicks }: { faults: FaultPlan; clicks: readonly Click[] }) {
  const world = simulate({ ...cluster(), faults });
  for (const { atMs, by, does, item } of clicks) {
    world.callAt(atMs, by, `${does}s ${item}`, (it) => {
      it.change(does, item);
      it.share();
    });
  }
  world.run();
  for (const id of replicas) world.call(id, 'sends its cart', (it) => it.share());
  cover(situations, world.run().trace);
  return world;
}

/** Convergence: in the end, all replicas have the same items. */
export function allAgree(world: ReturnType<typeof inShop>): Violation {
  const has = (id: string) => itemsInWords(itemsIn(cartOf(world, id)));
  const other = replicas.find((id) => has(id) !== has('east'));
  if (other === undefined) return undefined;
  const last = world.trace
    .all('note')
    .filter(({ process }) => process === 'east' || process === other);
  return [
    `east ended with ${has('east')}, and ${other} with ${has(other)}, although both have got all changes.`,
    last.findLast(({ process }) => process !== last.at(-1)?.process),
    last.at(-1),
  ];
}
