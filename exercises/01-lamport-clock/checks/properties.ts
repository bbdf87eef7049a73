// The grader's properties: what they generate, and how they judge a run.
import fc from 'fast-check';
import { faultPlans, listOf, property } from '#harness';
import { cities } from './cluster.ts';
import { clockCondition } from './invariants.ts';
import { checkLookalikes } from './order.ts';
import { lamport, ordering } from './protocol.ts';
import { inCities, inWords } from './runs.ts';

export { covers } from './runs.ts';

/** Generated: at some time, a city writes a letter to another one. Or, if `to` is the city itself, it does some work. */
const action = {
  atMs: fc.nat(20).map((n) => n * 10),
  city: fc.constantFrom(...cities),
  to: fc.constantFrom(...cities),
};

/** A run has any faults of these kinds, and up to 40 actions. */
const generate = {
  faults: faultPlans({ processes: cities, kinds: ['lose', 'delay', 'duplicate'] }),
  actions: listOf(40, action, inWords),
};

/** Five cities take the generated actions over a faulty network. The invariant has to hold for each event. */
export const causesAreEarlier = property({
  generate,
  run: inCities,
  invariant: lamport.holding(clockCondition),
});

/** The property that `compare` orders the events of any such run, a table of pairs, and names that look alike. */
export function ordersAllEvents(pairs: string) {
  return property({
    generate,
    run: inCities,
    invariant: ({ trace }) => {
      ordering.check(trace, cities);
      ordering.drawing(pairs);
      checkLookalikes();
    },
  });
}
