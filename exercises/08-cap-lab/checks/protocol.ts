// How this exercise's tables are played. Each mode promises something else, so the verbs judge a row, and no invariant does.
import { Protocol, type Row, StubPeer, type Verb } from '#harness';
import { rowOf } from '../../shared/rows.ts';
import { VARIANTS } from '../../shared/variants.ts';
import { cluster, messages, NODES } from './cluster.ts';
import { gameContext, gameVerbs } from './game-verbs.ts';
import { exampleContext, exampleVerbs } from './verbs.ts';

const definition = {
  // The last column is the client's.
  cluster: (columns: number) => cluster(NODES.slice(0, columns - 1), 1),
  sizes: [],
  messages,
  observes: [],
  scriptedTimers: [],
  invariants: {},
  obligations: [],
};

const examples = new Protocol({
  ...definition,
  verbs: exampleVerbs,
  context: () => exampleContext(0),
  // A single round comes first, because its counterexample is shorter.
  variants: ({ rows }) => [...inAllVariants(rows), ...inAllVariants([...rows, ...rows])],
});

function inAllVariants(rows: readonly Row[]) {
  return VARIANTS.flatMap((_, nth) => {
    const variant = rowOf(`use variant ${nth}`);
    // Plain values come first, so that an odd one only shows if it's the cause.
    const plain = nth === 0 ? [] : [[variant, rowOf('use plain values'), ...rows]];
    return [...plain, [variant, ...rows]];
  });
}

const game = new Protocol({
  ...definition,
  verbs: gameVerbs,
  context: (run) => gameContext(run.history.members),
});

/** For an `example`: plays a table in all variants, once and then twice in the same cluster. */
export const schedule = (table: string) => examples.schedule(table);

/** Plays a run of the game. Only what's drawn happens: a message that doesn't arrive in its row is lost. */
export const drawing = (table: string): void => game.drawing(table);

/**
 * For a table of inputs and outputs, whose verbs call the attendee's code themselves. Its nodes are only names. Returns
 * the function that makes an `example`'s check of such a table.
 */
export function caseTable<C>(
  verbs: readonly Verb<{ readonly context: C }>[],
  context = () => undefined as C,
) {
  const processes = Object.fromEntries(NODES.map((id) => [id, StubPeer]));
  const protocol = new Protocol({ ...definition, cluster: () => ({ processes }), verbs, context });
  return (table: string) => (): void => protocol.drawing(table);
}
