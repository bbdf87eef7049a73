import {
  crashAnywhere,
  example,
  faultPlans,
  fuzzing,
  property,
  restarts,
  safety,
  type Simulation,
  stuck,
  waitUntil,
} from '#harness';
import {
  cake,
  caviar,
  COMMIT_MS,
  Database,
  jam,
  Log,
  piano,
  shopAlone,
  tea,
  withConsumer,
  withRelay,
} from './checks/cluster.ts';
import { checkBothOrNeither, findNotes } from './checks/invariants.ts';
import {
  begin,
  crashAtEachPoint,
  crashInRareSteps,
  finish,
  place,
  skipIds,
  skipWeeks,
} from './checks/runs.ts';
import { Consumer, type Order, Relay, Shop } from './transactional-outbox.ts';

// ── The main property: each committed order counts exactly once ──────────────────────────────────

const addUp = (orders: Order[]) => orders.reduce((sum, { price }) => sum + price, 0);

export const mainProperty = fuzzing(
  {
    // Who runs: each name gets an instance of its class.
    processes: { shop: Shop, db: Database, relay: Relay, log: Log, consumer: Consumer },

    // What is generated: calls such as shop.place(tea) at random times, and faults of these kinds.
    // The order for cake is slow to commit, and that for caviar rolls back.
    calls: { shop: { place: [cake, tea, caviar, jam] } },
    faults: ['lose', 'delay', 'duplicate', 'crash'],
    mayCrash: ['shop', 'relay', 'consumer'],

    // What must hold after every step. Return true, or a sentence that says what's wrong.
    invariant({ db, consumer: { revenue } }) {
      const due = addUp(db.orders);
      return revenue <= due || `The revenue is ${revenue}, but the orders only add up to ${due}.`;
    },

    // What must hold in the end, when the faults are over.
    eventually({ db, consumer: { revenue } }) {
      const due = addUp(db.orders);
      return revenue === due || `The revenue stays at ${revenue}, but the orders add up to ${due}.`;
    },
  },
  // The budget is the number of runs that `npm test` plays, as part of the guarantee `any-faults`.
  // More runs find rarer bugs, so `npm run soak 27` plays thousands.
  { budget: 120 },
);

// Put tests of your own into mine.test.ts in this folder, which no update touches. In a project of
// your own, `await fuzz(…)` takes the same arguments as `fuzzing`: see docs/library/README.md.

// ── The guarantees, with their points ────────────────────────────────────────────────────────────

example('announces', 'Without faults, an order is saved, and has an event.', { points: 5 }, () => {
  const { trace } = place(begin(shopAlone), tea).runFor(1_000);
  if (findNotes(trace, 'committed').length === 0) stuck('shop never saved the order.', trace);
  checkBothOrNeither(trace);
});

example(
  'shop-crash',
  'Wherever the shop crashes, there is both an order and its event, or neither.',
  { points: 15 },
  () =>
    crashAnywhere('shop', (withCrash) =>
      checkBothOrNeither(place(withCrash(begin(shopAlone)), tea).runFor(1_000).trace),
    ),
);

example(
  'publishes',
  'An event reaches the log, even if a message is lost or the relay crashes.',
  { points: 15 },
  () => finish(place(begin(withRelay), tea, jam)),
  () => finish(place(begin(withRelay, [{ kind: 'lose', from: 'db', to: 'relay', nth: 1 }]), tea)),
  () => crashAtEachPoint('relay', withRelay, (world) => place(world, tea).runFor(300)),
  // The log is out of reach for a minute, which outlasts a relay that gives up.
  () => finish(placeWithoutLog(begin(withRelay), tea, (world) => world.runFor(60_000))),
  // A shop that publishes by itself would pass the runs above without any relay.
  () => finish(place(begin(withRelay, [{ kind: 'lose', from: 'shop', to: 'log', nth: 1 }]), tea)),
  // The log is out of reach for weeks, and soon afterwards once more.
  () => {
    const forWeeks = (world: Simulation) => skipWeeks(world.runFor(1_000)).runFor(1_000);
    finish(
      placeWithoutLog(
        placeWithoutLog(begin(withRelay), tea, forWeeks).runFor(2_000),
        jam,
        forWeeks,
      ),
    );
  },
);

/** Places an order, and keeps the relay from reaching the log while `wait` lets time pass. */
function placeWithoutLog(
  world: Simulation,
  order: Order,
  wait: (world: Simulation) => void,
): Simulation {
  const links = [['relay', 'log']] as const;
  wait(place(world, order).cut(links, 'the log is out of reach'));
  return world.heal(links, 'the log is back');
}

example(
  'late-commit',
  'The log gets exactly the committed orders, in whatever order transactions end.',
  { points: 20 },
  () => finish(place(begin(withRelay), cake, tea)),
  () => finish(place(begin(withRelay), caviar, tea)),
  () =>
    finish(place(begin(withRelay, [{ kind: 'lose', from: 'relay', to: 'log', nth: 1 }]), tea, jam)),
  () => finish(place(begin(withRelay), piano, ...makeOrders(150)).runFor(COMMIT_MS.piano)),
  () => finish(holdUpPiano((world) => skipWeeks(place(world, tea).runFor(1_000)))),
  () => finish(holdUpPiano((world) => restarts(place(world, tea).runFor(1_000), 'relay'))),
  () => finish(holdUpPiano((world) => place(skipIds(world), tea))),
  () => finish(holdUpPiano((world) => skipWeeks(place(skipIds(world), tea).runFor(1_000)))),
);

/** Places the order for the piano, and only lets it commit a while after `meanwhile`. */
function holdUpPiano(meanwhile: (world: Simulation) => void): Simulation {
  const world = place(begin(withRelay), piano).runFor(50);
  meanwhile(world);
  return world.runFor(5_000).fire('db', piano.id);
}

example(
  'consumer-crash',
  "The consumer's revenue is right, both without a crash and wherever it crashes.",
  { points: 15 },
  // A run without a crash comes first, so a counterexample only has a crash if that matters.
  () => finish(place(begin(withConsumer), tea, jam)),
  () =>
    crashAtEachPoint('consumer', withConsumer, (world) => {
      restarts(place(world, tea, jam).runFor(450), 'consumer');
      place(world, cake).runFor(450);
    }),
);

example(
  'counts-once',
  'An order counts once, whatever happens to the relay.',
  { points: 20 },
  () => {
    const world = place(begin(withConsumer), tea);
    waitUntil(world, () => findNotes(world.trace, 'appended').length > 0, 1_000);
    finish(world.crash('relay', 50));
  },
  () => crashAtEachPoint('consumer', withConsumer, (world) => repeatLater(world, [tea, jam])),
  () => finish(repeatLater(begin(withConsumer), makeOrders(1_100))),
  // A consumer may tidy up its disk once in many orders, and has to survive a crash in the middle of that, too.
  () => crashInRareSteps(makeOrders(110)),
);

/** Repeats the first event after many others, a long time and a restart. */
function repeatLater(world: Simulation, orders: Order[]): Simulation {
  for (const order of orders) place(world, order).runFor(200);
  // The consumer catches up first. Otherwise the leap would repeat its fetch, and repeated replies belong to `any-faults`.
  place(skipWeeks(world.runFor(150)), cake).runFor(450);
  restarts(world, 'consumer');
  const publish = world.trace
    .all('send')
    .find(({ from, to }) => from !== 'consumer' && to === 'log');
  return publish ? world.deliverAgain(publish.index) : world;
}

/** The ids count down, so that later ones are lower, and some are part of an earlier one. */
function makeOrders(length: number): Order[] {
  return Array.from({ length }, (_, i) => ({ id: `book${length - i}`, price: 10 }));
}

const anyFaults = faultPlans({
  processes: ['db', 'relay', 'log', 'consumer'],
  mayCrash: ['relay', 'consumer'],
  kinds: ['lose', 'delay', 'duplicate', 'crash', 'crash-mid-step', 'disk-loss'],
  untilMs: 800,
});

safety(
  'any-faults',
  'With any mix of faults, each committed order counts exactly once.',
  { points: 10 },
  property({
    generate: { faults: anyFaults },
    run({ faults }) {
      const world = begin(withConsumer, faults);
      for (const order of [cake, tea, caviar, jam, ...makeOrders(2)])
        place(world, order).runFor(70);
      return world.runFor(1_000);
    },
    invariant: finish,
  }),
  // The property at the top of this file plays its own `budget`, in addition to the `runs` above.
  mainProperty,
);

// Which hints go with a failure, and what the grader needs besides the points.
import './checks/grading.ts';
