import { neverReplied, same, show, stuck, type Trace } from '#harness';
import { isBefore, open, type Past, type Request } from './laws.ts';
import type { World } from './stores.ts';

/** The brief's limit. */
export const PATIENCE_MS = 100;

/** A store may commit its writes one by one. With more of them at once, the brief sets no limit. */
const FEW_WRITES = 3;

/** So many that a store may have dropped one to make room. */
const MANY_REQUESTS = 30;

/** So many that a store didn't miss the moment for a reply by sleeping. */
const MANY_TIMEOUTS = 50;

/** Nobody waits for long: not after a write, and not after the time that a read is about. */
export function checkWaits(world: World, judge: () => Past): void {
  const past = judge();
  const late = [...past.writes, ...past.reads].find((request) => {
    const waitedMs = (request.replied?.at ?? world.nowMs) - dueMs(request);
    if (waitedMs <= PATIENCE_MS) return false;
    const queue = queueOf(request, past);
    return queue <= FEW_WRITES || waitedMs > queue * PATIENCE_MS;
  });
  if (late === undefined) return;
  const { store, client, asked } = late;
  const { trace } = world.runFor(10 * PATIENCE_MS);
  const { writes, reads } = judge();
  const reply = [...writes, ...reads].find((each) => each.asked === asked)?.replied;
  const arrived = trace.all('deliver').find(({ cause }) => cause === asked.index);
  const timeouts = trace
    .all('timeout')
    .filter(({ process, at }) => process === store && at > dueMs(late))
    .filter(({ index }) => index < (reply?.index ?? Infinity));
  // A diagram folds these into one line, so it looks as if the store had slept.
  const awake =
    timeouts.length >= MANY_TIMEOUTS
      ? ` Its timers ran out ${timeouts.length} times in the meantime, so it wasn't asleep.`
      : '';
  const distant = reads.find(
    (each) =>
      each.store === store &&
      isBefore(each.asked, asked) &&
      each.at > dueMs(late) + PATIENCE_MS / 2,
  );
  const behind = distant
    ? ` ${distant.client} had asked it for a distant time, ${distant.at}.`
    : '';
  if (reply === undefined && arrived !== undefined) {
    const others = [...writes, ...reads].filter(
      (each) =>
        each.store === store && isBefore(each.asked, asked) && !isBefore(each.replied, asked),
    ).length;
    if (distant !== undefined && distant.at > world.nowMs) {
      const still = `${store} still hadn't replied to ${client} after ${Math.round(world.nowMs - dueMs(late))} ms`;
      stuck(`${still}.${behind}${awake}`, trace, arrived);
    }
    if (others < MANY_REQUESTS) {
      checkTwin(trace, late, judge());
      checkLastTimer(trace, late);
      neverReplied(world, arrived);
    }
    stuck(
      `${store} never replied to ${client}, who asked while ${others} other requests had no reply yet.`,
      trace,
      arrived,
    );
  }
  const waitedMs = Math.round((reply?.at ?? world.nowMs) - dueMs(late));
  const { timestamp = 0 } = writes.find((each) => each.asked === asked) ?? {};
  const aheadMs = Math.round(timestamp - dueMs(late));
  const why = aheadMs > PATIENCE_MS / 2 ? `: the timestamp was ${aheadMs} ms ahead` : '';
  const what = 'at' in late ? ` to read at ${late.at}` : '';
  // With a timestamp that far ahead, it had to wait, awake or not.
  const more =
    (why === '' && behind + awake) || ' TrueTime is only off by a few ms, so a few ms are enough.';
  stuck(
    `${store} let ${client} wait for ${waitedMs} ms${what}${why}.${more}`,
    trace,
    arrived,
    trace.events[reply?.index ?? -1],
  );
}

/** A request without a reply may have been mixed up with another one of the same value, or for the same time. */
function checkTwin(trace: Trace, { store, client, asked }: Request, { writes, reads }: Past): void {
  const twin = [...writes, ...reads].find(
    (each) =>
      each.store === store &&
      same(each.asked.message, asked.message) &&
      (each.replied?.index ?? 0) > (asked.index ?? 0),
  );
  if (twin === undefined) return;
  const [did, other] =
    'at' in twin
      ? [`asked for the time ${twin.at}`, 'read of that time']
      : [`wrote ${show(twin.value)}`, 'write of the same value'];
  const whose = `${twin.client}'s${twin.client === client ? ' other' : ''}`;
  stuck(
    `${store} never replied to ${client}, who ${did}. It did reply to ${whose} ${other}.`,
    trace,
    ...[asked, twin.asked, twin.replied].map((deed) => trace.events[deed?.index ?? -1]),
  );
}

/** A request without a reply may still have had to wait when its store stopped looking at the clock. */
function checkLastTimer(trace: Trace, late: Request): void {
  const { store, client, asked, said } = late;
  const last = trace.all('timeout').findLast(({ process }) => process === store);
  if (last === undefined || last.index < (asked.index ?? 0)) return;
  if (last.at > dueMs(late) + 2 * (said?.uncertaintyMs ?? 0)) return;
  if (trace.all('timer-set').some(({ process, index }) => process === store && index > last.index))
    return;
  stuck(
    `${store} never replied to the ${show(asked.message?.type)} from ${client} at ${asked.at} ms. Its last timer ran out at ${last.at} ms, and it started no new one.`,
    trace,
    trace.events[asked.index ?? -1],
    last,
  );
}

/** No run lasts until the time of a read that's further ahead than this. */
const HORIZON_MS = 500;

/** The requests whose replies will come soon, if the store is right. */
export function awaited(world: World, past: Past): readonly Request[] {
  return open(past).filter((each) => dueMs(each) <= world.nowMs + HORIZON_MS);
}

/** The number of writes that were waiting in its store when a request became due. */
function queueOf(request: Request, { writes }: Past): number {
  const ms = dueMs(request);
  return writes.filter(
    ({ store, asked, replied }) =>
      store === request.store && (asked.at ?? 0) <= ms && ms < (replied?.at ?? Infinity),
  ).length;
}

/** The moment from which on a client waits for nothing but the clocks. */
function dueMs({ asked, at = 0 }: Request & { readonly at?: number }): number {
  return Math.max(asked.at ?? 0, at);
}
