// What the rows of an example mean. A cell has the items in that replica's cart after the row, in alphabetical order.
import { impossible, type PlayedRow, verbsFor } from '#harness';
import { itemsIn } from '../version-vectors.ts';
import { cartOf, type Replica } from './cluster.ts';
import { LATENCY_MS, playMove } from './histories.ts';
import type { CartRun } from './state.ts';

const verb = verbsFor<CartRun>({
  item: ['egg', 'ham', 'jam', 'tea'],
  items: /nothing|(?:(?:egg|ham|jam|tea)(?: |$))+/,
});

/** The cells that a row allows: `own` for the replica that acts, and `cells` for the others. */
const CARTS = { cells: ['{items}'], own: ['{items}'] };

export const verbs = [
  verb('{who} {does:add|remove}s {item}', CARTS, (run, { who, does, item, answers }) => {
    playMove(run, { by: who, does, item });
    expectCarts(run, answers);
  }),

  // The cart arrives and is merged within the row.
  verb('{who} sends to {to:process}', CARTS, (run, { who, to, answers }) => {
    playMove(run, { by: who, does: 'send', to });
    expectCarts(run, answers);
  }),

  // Adds books1, books2 and so on.
  verb('{who} collects {count:number} {kind:books|films}', (run, { who, count, kind }) => {
    for (let nth = 1; nth <= count; nth++)
      playMove(run, { by: who, does: 'add', item: `${kind}${nth}` });
  }),

  // Adds and removes each of them, so the replica's counter grows, and its cart doesn't.
  verb('{who} tries {count:number} items', (run, { who, count }) => {
    run.call(who, `tries ${count} items`, (it: Replica) => it.tryItems(count)).runFor(LATENCY_MS);
  }),

  // Merges their empty carts, so the version vector gets that many more entries.
  verb('{who} meets {count:number} replicas', (run, { who, count }) => {
    run
      .call(who, `meets ${count} replicas`, (it: Replica) => it.meetReplicas(count))
      .runFor(LATENCY_MS);
  }),
];

/** The invariants judge first, and they decide every cart. So a cell that still differs is a mistake in the table. */
function expectCarts(run: CartRun, cells: PlayedRow['answers']): void {
  run.settle();
  for (const [id, drawn] of cells) {
    const items = itemsIn(cartOf(run, id)).toSorted().join(' ') || 'nothing';
    if (!run.fits(drawn, items)) impossible(`${id} has ${items}`);
  }
}
