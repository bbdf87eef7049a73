// The run of `npm run trace 27 -- --good`: the shop, the relay and the consumer all crash, and the tea counts once.
import type { Process, Tour, Trace } from '#harness';
import { withFirstViews } from '../../shared/process-views.ts';
import { jam, tea, withConsumer } from './cluster.ts';
import { formatter } from './formatter.ts';
import { findNotes } from './invariants.ts';
import { place } from './runs.ts';
import type { Message, Shop } from '../transactional-outbox.ts';

export const tour: Tour<Process<never>, Message> = {
  world: { processes: withConsumer },
  formatter: withFirstViews(
    formatter,
    (id) => ({ shop: 'takes orders', relay: 'polls the outbox' })[id] ?? '',
  ),

  script({ world, waitFor, scene, crash, lose }) {
    const isSent = (type: Message['type']) =>
      waitFor(`the message '${type}'`, 'send', ({ message }) => message.type === type);
    const reports = (revenue: number, offset: number) =>
      waitFor(
        `the consumer to report a revenue of ${revenue}, with ${offset} as its next offset`,
        'note',
        ({ about }) => about?.['revenue'] === revenue && about['offset'] === offset,
      );

    place(world, tea);
    waitFor(
      'a transaction with the order and its event',
      'send',
      ({ message }) =>
        message.type === 'transaction' && message.orders.length > 0 && message.outbox.length > 0,
    );
    scene(
      'calm',
      'The shop sells tea for 3. It sends the order and its event to the database in one transaction, so both are saved or neither.',
    );

    waitFor('the order to commit', 'note', ({ about }) => about?.['committed']);
    crash('shop');
    scene(
      'fault',
      'The shop crashes before any other service has heard of the order. But the event is safe in db, as a row of the outbox.',
    );

    isSent('publish');
    scene(
      'recovery',
      "The relay finds that row at its next poll, and publishes the event. It doesn't need the shop for that.",
    );

    isSent('published');
    crash('relay');
    lose('the log to confirm', ({ to }) => to === 'relay');
    scene('fault', 'The log appends the event, but the relay crashes and misses the confirmation.');

    reports(3, 1);
    scene(
      'recovery',
      'Meanwhile, the consumer fetches the event from the log. It counts the tea, and saves its progress together with the revenue.',
    );

    crash('consumer');
    world.restart('relay');
    isSent('published');
    scene(
      'fault',
      'Now the consumer crashes, too. The relay restarts, and carries on with the outbox as it finds it.',
    );

    world.restart('consumer');
    reports(3, 2);
    scene(
      'recovery',
      'The consumer restarts, and reads on to the end of the log. After three crashes, the revenue is still 3, as it should be.',
    );

    place(world.restart('shop'), jam);
    reports(6, 3);
    scene(
      'recovery',
      "The shop is back, and sells jam at the same price. That's another order, so the consumer counts it.",
    );
  },

  takeOver: {
    challenge: 'Try to make an order get lost, or count twice.',
    crashes: ['shop', 'relay', 'consumer'],
    calls(trace) {
      const order = [tea, jam][trace.all('send').filter(({ from }) => from === 'shop').length];
      return order ? [['shop', `sells ${order.id}`, (shop) => (shop as Shop).place(order)]] : [];
    },
    findViolation: (trace) => findDoubleCount(trace) ?? findLostEvent(trace),
  },
};

function findDoubleCount(trace: Trace): string | undefined {
  const reports = findNotes(trace, 'revenue').map(({ about }) => about);
  const revenue = reports.at(-1)?.revenue ?? 0;
  const furthest = Math.max(0, ...reports.map(({ offset }) => offset));
  const read = findNotes(trace, 'appended').slice(0, furthest);
  const orders = [tea, jam].filter(({ id }) => read.some(({ about }) => about.appended.id === id));
  const due = orders.reduce((sum, { price }) => sum + price, 0);
  if (revenue <= due) return undefined;
  return `An order has counted twice: the revenue is ${revenue}, but should be ${due}.`;
}

/** The tests object as soon as a row is deleted too early. To win, a player also has to lose each copy of its event. */
function findLostEvent(trace: Trace): string | undefined {
  const losses = trace.all('lose').map(({ cause }) => cause);
  const notLost = trace.all('send').filter(({ index }) => !losses.includes(index));
  // A copy of a message may have arrived before the message itself was lost.
  const spared = [...notLost, ...trace.all('deliver')].filter(({ to }) => to === 'log');
  const rowIds = spared.map(({ message }) => Object(message).rowId);
  const lost = findNotes(trace, 'deleted').find(
    ({ about }) => !rowIds.includes(about.deleted.rowId),
  );
  if (!lost) return undefined;
  return `The order for ${lost.about.deleted.event.id} has committed, but its event is neither in the outbox nor in the log.`;
}
