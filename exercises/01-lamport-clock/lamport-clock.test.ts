import fc from 'fast-check';
import { drawnAs, example, faultPlans, listOf, property, safety, yourRuns } from '#harness';
import { cities } from './checks/cluster.ts';
import { totalOrder } from './checks/invariants.ts';
import { longLife } from './checks/long-life.ts';
import { checkLookalikes } from './checks/order.ts';
import { protocolWith } from './checks/protocol.ts';
import { covers, inCities, inWords } from './checks/runs.ts';
import { causesOf, type ClockRule, eventIn } from './checks/state.ts';
import { notLater } from './checks/wording.ts';
import { clocks } from './checks/formatter.ts';

drawnAs(clocks);

// ── The property ─────────────────────────────────────────────────────────────────────────────────

// Cities write letters to each other, and each city has a clock.

/**
 * Invariant: an event is later than the one before it in its city, and than the writing of its letter.
 * It returns what's wrong, or undefined if nothing is.
 */
const clockCondition: ClockRule = (fact, { state: past }) => {
  const event = eventIn(fact);
  if (event === undefined) return undefined;
  const cause = causesOf(event, past).find(({ stamp }) => !(stamp.time < event.stamp.time));
  return cause && notLater(event, cause, past);
};

// The invariant judges generated runs, the examples and the game.
const lamport = protocolWith({ clock: clockCondition });
export const drawing = (table: string) => lamport.drawing(table);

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
const causesAreEarlier = property({
  generate,
  run: inCities,
  invariant: ({ trace }) => {
    lamport.check(trace, cities);
  },
});

// ── Examples ─────────────────────────────────────────────────────────────────────────────────────

// In these examples, time runs down, and each city has a column for the times of its events.
// Your clock may start elsewhere or advance by more.

example(
  'own-events',
  'Every event of a process gets a later time than the event before it.',
  { points: 10, explains: ['clock'] },
  lamport.schedule(`
                         athens
    athens works         1
    athens works         2
    athens works         3`),
);

example(
  'sending-is-an-event',
  'Writing a letter is an event: it gets a later time than the event before it, and an earlier one than the next.',
  { points: 10, explains: ['clock'] },
  lamport.schedule(`
                         athens
    athens works         1
    athens writes        2
    athens writes        3
    athens works         4`),
);

example(
  'no-shared-clock',
  "As long as no letter arrives, a clock isn't affected by the others.",
  { points: 5 },
  lamport.schedule(`
                         athens       byzantium
    athens works         1
    athens works         2
    byzantium works                   1
    athens works         3
    byzantium works                   2`),
);

example(
  'letters-move-clocks',
  'A letter is read at a later time than it was written, and later than everything the reader did before.',
  { points: 20, explains: ['clock'] },
  lamport.schedule(`
                         athens       byzantium
    athens works         1
    athens works         2
    athens writes        3            4              byzantium reads it, and its clock jumps
    byzantium works                   5
    byzantium works                   6
    athens writes        4            7              now athens is behind, but no clock goes back`),
  // Thousands of random events of one clock, with letters from far behind and far ahead.
  longLife,
);

// ── Generated runs ───────────────────────────────────────────────────────────────────────────────

// fast-check tries 80 runs, and shrinks one that fails. `covers` says what must happen in them, such as that a letter is read.

safety(
  'clock-condition',
  'If a happened before b, then C(a) < C(b).',
  { points: 30, invariants: ['clock'], runs: 80, covers },
  causesAreEarlier,
);

// `compare` has to order the events of such runs, the pairs in this table, and names that look alike.

const ordering = protocolWith({ order: totalOrder });
const pairs = `
                                 compare(a, b)
    2.byzantium and 10.athens    below 0            the earlier time comes first
    99.athens and 100.athens     below 0
    7.athens and 7.argos         not 0              equal times: the names decide
    7.Athens and 7.athens        not 0              two names, even if they look alike
    7.athens and 7.athens        0                  it's the same event`;

safety(
  'total-order',
  'compare puts all events into the same order in every process, and causes come first.',
  { points: 25, explains: ['order'], runs: 30, covers },
  property({
    generate,
    run: inCities,
    invariant: ({ trace }) => {
      ordering.check(trace, cities);
      ordering.drawing(pairs);
      checkLookalikes();
    },
  }),
);

// Have you caught bugs with `npm run catch 01`? Paste your runs into mine.test.ts in this
// folder. That file is for all tests of your own, and no update touches it.
yourRuns(drawing, ``);
