// Clients tell numbers to servers, which gossip them. These checks compare a run under load with the lesson's budgets for
// messages, latency and bytes. A failure shows a chart.
// A flood is a server that sends far too much, and an invented number is one that no client told (`noCreation`). `most` is
// a budget for each number told, and `context` is added to a failure's sentence.
import { count, failsWithChart, type ProcessId, show } from '#harness';
import { quantile } from '../../shared/quantile.ts';
import { chartOf } from './formatter.ts';
import { noCreation, whoLacks } from './invariants.ts';
import { type Load, SERVERS } from './load.ts';

/** Ends the check if its run was stopped by a flood or an invented number. */
export function checkRunning(load: Load, context = ''): void {
  noCreation(load, false);
  if (load.meter.flood !== undefined) fail(load, load.meter.flood + context);
}

export function checkDelivery(load: Load, context = ''): void {
  checkRunning(load, context);
  const news = load.missing();
  if (news !== undefined) fail(load, whoLacks(load, news) + context);
}

export function checkMessages(load: Load, most: number): void {
  checkRunning(load);
  const messages = Math.ceil(load.total('messages') * 10) / 10;
  if (messages > most)
    fail(
      load,
      `The servers send ${count(messages)} messages for each number, and the budget is ${most}.`,
    );
}

export function checkLatency(load: Load, percent: number, mostMs: number): void {
  const ms = load.latencyMs(percent / 100);
  if (ms <= mostMs) return;
  fail(
    load,
    `The news spreads too slowly. A number takes ${count(ms)} ms to reach all ${SERVERS} servers (${percent === 50 ? 'median' : `${percent}th percentile`}), and the budget is ${count(mostMs)} ms.`,
  );
}

/** Names the busiest server, and says whether it differs from the others, or from its own beginning. */
export function checkBytes(load: Load, what: 'bytes' | 'written', most: number): void {
  if (!load.exceeds(what, most)) return;
  const all = load.perNumber(what);
  const busiest = all.indexOf(Math.max(...all));
  const [bytes, median, atFirst] = [
    all[busiest],
    quantile(all, 0.5),
    load.perNumber(what, 1)[busiest],
  ].map((each = 0) => count(Math.ceil(each)));
  const does = what === 'bytes' ? `sends ${bytes} bytes` : `writes ${bytes} bytes to its disk`;
  const sentence = `After ${load.seconds} s, ${load.ids[busiest]} ${does} for each number, and the budget is ${count(most)}. In the first second, it was ${atFirst}. The median server is at ${median}.`;
  const types = what === 'bytes' ? describeTypes(load, load.ids[busiest]!) : '';
  failsWithChart('stuck', sentence + types, chartOf(load, what));
}

/** A further sentence on the message types that cost a server most, if its messages have a `type`. */
function describeTypes(load: Load, id: ProcessId): string {
  const shares = load
    .sharesByType(id)
    .slice(0, MAX_TYPES)
    .map(([type, share]) => `${show(type)} ${Math.round(share * 100)}%`);
  return shares.length === 0 ? '' : ` Bytes of ${id} by message type: ${shares.join(', ')}.`;
}

/** So many message types fit in a line. */
const MAX_TYPES = 3;

/** A design that's too slow or too costly isn't unsafe, so it counts as stuck. */
function fail(load: Load, sentence: string): never {
  failsWithChart('stuck', sentence, chartOf(load, 'messages'));
}
