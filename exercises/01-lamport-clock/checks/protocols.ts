// Puts the test file's invariants together with the cluster and the verbs, so that they judge every kind of run.
import { Protocol } from '#harness';
import { City } from './cluster.ts';
import { gameVerbs } from './game-verbs.ts';
import { tickOnce } from './isolation.ts';
import {
  type CauseInvariant,
  clockRuleOf,
  orderRuleOf,
  type PairInvariant,
} from './observations.ts';
import { type ClockRule, initial, next } from './state.ts';
import { variants } from './variants.ts';
import { newContext, verbs } from './verbs.ts';

/** Returns the protocol for the examples, and the function that plays a run of the game. Both judge by this invariant. */
export function protocolsWith(invariant: CauseInvariant) {
  const lamport = protocolWith({ clock: clockRuleOf(invariant) });
  return { lamport, drawing: (table: string) => lamport.drawing(table) };
}

/** For a `property`: judges each event of a run together with each of its direct causes. */
export function forEachCause(invariant: CauseInvariant) {
  return protocolWith({ clock: clockRuleOf(invariant) }).holding();
}

/** For a `property`: judges every two events of a run. It's separate, so that the clock and `compare` can each pass without the other. */
export function forEachPair(invariant: PairInvariant) {
  return protocolWith({ order: orderRuleOf(invariant) }).holding();
}

export function protocolWith(invariants: Readonly<Record<string, ClockRule>>) {
  return new Protocol({
    // Only athens and byzantium have columns. The other cities write the game's letters from far away.
    cluster: () => ({
      processes: { athens: City, byzantium: City, n1: City, n11: City, argos: City },
    }),
    sizes: [],
    messages: [],
    observes: ['note'],
    state: { initial, next },
    invariants,
    obligations: [],
    verbs: [...verbs, ...gameVerbs],
    context: newContext,
    variants(table) {
      tickOnce();
      return variants(table);
    },
  });
}
