// How a run begins and ends. Timers run by themselves, so a relay may work at its own pace.
import {
  count,
  crashAnywhere,
  type FaultPlan,
  leap,
  LEAP_MS,
  type Process,
  restarts,
  simulate,
  type Simulation,
} from '#harness';
import { crashInLongLife } from '../../shared/long-lives.ts';
import type { Consumer, Message, Order, Shop } from '../transactional-outbox.ts';
import { type Database, type shopAlone, withConsumer } from './cluster.ts';
import {
  checkAllPublished,
  checkAtRest,
  checkRevenue,
  checkSequence,
  findNotes,
} from './invariants.ts';

/** The time that the lesson allows for finishing, and how long the log then has to stay as it is. */
const PATIENCE_MS = 10_000;
const QUIET_MS = 5_000;

/** The lesson asks for five orders a second. */
const ORDER_MS = 200;

/** Longer than the time limits that people choose: ten minutes, a day, a month. */
const LEAP_DAYS = 40;

/** More than a relay looks back if it only remembers the last hundreds or thousands of ids. */
const SKIPPED_IDS = 12_000;

export function begin(processes: typeof shopAlone, faults: FaultPlan = []): Simulation {
  return simulate<Process<never>>({ processes, faults, maxEvents: 200_000 });
}

export function place(world: Simulation, ...orders: Order[]): Simulation {
  for (const order of orders)
    world.call('shop', `sells ${order.id}`, (shop) => (shop as Shop).place(order));
  return world;
}

/** All clocks leap ahead, and the attempt's timers run out. The database's don't, so a slow transaction stays open. */
export function skipWeeks(world: Simulation): Simulation {
  leap(world, LEAP_DAYS * LEAP_MS.days, (id) => id !== 'db');
  return world;
}

/** The outbox's ids jump ahead, and leave a wide gap for good. */
export function skipIds(world: Simulation): Simulation {
  const label = `rolls back an import of ${count(SKIPPED_IDS)} rows`;
  return world.call('db', label, (db) => (db as Database).wasteIds(SKIPPED_IDS));
}

/** Gives the processes time to finish, and then judges the whole run. */
export function finish(world: Simulation): void {
  const { trace, nowMs } = world.runFor(PATIENCE_MS + QUIET_MS);
  updateReport(world);
  checkSequence(trace);
  checkRevenue(trace);
  checkAllPublished(trace);
  checkAtRest(trace, nowMs - QUIET_MS);
}

/** The given code only reports after a record. If the consumer has counted since then, this makes it report once more. */
function updateReport(world: Simulation): void {
  const last = findNotes(world.trace, 'revenue').at(-1)?.about;
  const consumer = last && (world.machine('consumer').instance as Consumer | undefined);
  if (consumer && (consumer.revenue !== last.revenue || consumer.offset !== last.offset))
    world.call('consumer', 'reports', () => consumer.report()).runFor(0);
}

/** Plays a script again and again, with a crash after each message, write and flush of one process in turn. */
export function crashAtEachPoint(
  id: string,
  processes: typeof shopAlone,
  script: (world: Simulation) => void,
): void {
  const worlds: Simulation[] = [];
  crashAnywhere(id, (withCrash) => {
    const world = withCrash(begin(processes));
    worlds.push(world);
    script(world);
  });
  // Finishing comes last, or each idle poll would be one more point to crash at.
  for (const world of worlds) finish(world);
}

type Run = { readonly world: Simulation };

/** The consumer counts these orders, and crashes in a rare step. Then each event comes again, in case it has lost an id. */
export function crashInRareSteps(orders: readonly Order[]): void {
  crashInLongLife<Run>('consumer', {
    start: () => ({ world: begin(withConsumer) }),
    life: [
      ...orders.map((order) => (run: Run) => place(run.world, order).runFor(ORDER_MS)),
      ({ world }) => restarts(world, 'consumer'),
    ],
    afterwards: (lived) => orders.slice(0, lived).map((order) => (run) => repeat(run.world, order)),
    judge: ({ world }) => finish(world),
  });
}

/** The log gets a copy of this order's event, if that has been published. */
function repeat(world: Simulation, { id }: Order): void {
  const isItsEvent = (message: Message) => message.type === 'publish' && message.event.id === id;
  const publish = world.trace.all('send').find(({ message }) => isItsEvent(message as Message));
  if (publish) world.deliverAgain(publish.index).runFor(ORDER_MS);
}
