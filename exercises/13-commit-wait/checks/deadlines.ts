// Progress: each request gets its reply in time. If one doesn't, the sentence hints at why.
// A request's `asked` and `replied` are events, whose `at` is the true time. Only a read has an `at` of its own: the time
// that it asks about. `owes` and `neverReplied` end the check.
import { declareRules, neverReplied, owes, same } from '#harness';
import { isRunning } from '../../shared/timers.ts';
import { when } from '../../shared/wording.ts';
import {
  isBefore,
  type Read,
  type Request,
  type State,
  type StoreRun,
  unanswered,
  type Write,
} from './state.ts';

declareRules({ rules: ['a reply'] });

/** The lesson's limit for a client's wait. */
export const MAX_WAIT_MS = 100;

/**
 * `MAX_WAIT_MS` holds for up to so many waiting writes. A store may commit them one by one, so with more, each gets that
 * long.
 */
const FEW_WRITES = 3;

/** So many waiting requests that a store may have dropped one to make room. */
const MANY_REQUESTS = 30;

/** So many timeouts that a store didn't miss the moment for a reply by sleeping. */
const MANY_TIMEOUTS = 50;

/**
 * @param graceMs how far a reply may exceed its limit
 * @throws Broken if a client has waited too long after its write, or after the time that its read is about
 */
export function checkDeadlines(run: StoreRun, graceMs = 0): void {
  const { state } = run.history;
  const late = [...state.writes, ...state.reads].find((request) => {
    const waitedMs = (request.replied?.at ?? run.nowMs) - dueMs(request);
    return waitedMs > MAX_WAIT_MS && waitedMs > limitMsOf(request, state) + graceMs;
  });
  if (late !== undefined) failLate(run, late, limitMsOf(late, state));
}

function limitMsOf(request: Request, state: State): number {
  const queue = writesAheadOf(request, state);
  return queue <= FEW_WRITES ? MAX_WAIT_MS : queue * MAX_WAIT_MS;
}

/** Ends the check with the likeliest cause. First the run goes on for a while, to see whether the reply is late or never comes. */
function failLate(run: StoreRun, late: Write | Read, limitMs: number): never {
  const { store, client, asked } = late;
  const { trace } = run.runFor(10 * MAX_WAIT_MS);
  const { writes, reads } = run.history.state;
  const requests = [...writes, ...reads].filter((each) => each.store === store);
  const reply = requests.find((each) => each.asked === asked)?.replied;
  const arrived = trace.all('deliver').find(({ cause }) => cause === asked.index);
  const what = 'at' in late ? `read at ${late.at}` : `write at ${asked.at} ms`;
  // An earlier read of the far future, behind which the late request may have queued.
  const distant = reads.find(
    (each) =>
      each.store === store &&
      isBefore(each.asked, asked) &&
      each.at > dueMs(late) + MAX_WAIT_MS / 2,
  );
  const distantHint = distant
    ? ` ${distant.client} had asked it for a distant time, ${distant.at}.`
    : '';
  const timeouts = trace
    .all('timeout')
    .filter(({ process, index }) => process === store && index < (reply?.index ?? Infinity));
  // The timeouts during the wait. A diagram folds them into one line, so it looks as if the store had slept.
  const { length } = timeouts.filter(({ at }) => at > dueMs(late));
  const awakeHint =
    length >= MANY_TIMEOUTS
      ? ` Its timers ran out ${length} times in the meantime, so it wasn't asleep.`
      : '';
  if (reply === undefined) {
    const last = timeouts.findLast(({ index }) => index > asked.index);
    const isAsleep = last !== undefined && !isRunning(trace, store, last.timer);
    const asleepHint = isAsleep
      ? ` Its last timer ran out${when(last)}, and it didn't start it again.`
      : '';
    const why = lostRequestHint(late, requests) || distantHint + awakeHint || asleepHint;
    if (why === '' && arrived !== undefined) neverReplied(run, arrived);
    const marks = why === asleepHint ? [arrived, last] : [arrived];
    owes('a reply', `${store} never replied to ${client}'s ${what}.${why}`, trace, ...marks);
  }
  const waitedMs = Math.round(reply.at - dueMs(late));
  const { timestamp = 0 } = writes.find((each) => each.asked === asked) ?? {};
  const aheadMs = Math.round(timestamp - dueMs(late));
  // With a timestamp that far ahead, it had to wait, awake or not.
  const why =
    aheadMs > MAX_WAIT_MS / 2
      ? ` The timestamp was ${aheadMs} ms ahead.${FEW_MS_HINT}`
      : distantHint + awakeHint || FEW_MS_HINT;
  owes(
    'a reply',
    `${store} let ${client} wait for ${waitedMs} ms${'at' in late ? ` to ${what}` : ''}, but the limit is ${limitMs} ms.${why}`,
    trace,
    arrived,
    trace.events[reply.index],
  );
}

const FEW_MS_HINT = ' TrueTime is only off by a few ms, so a few ms are enough.';

/** A request without a reply may have been dropped to make room, or taken for another one like it. */
function lostRequestHint(lost: Write | Read, requests: readonly (Write | Read)[]): string {
  const { client, asked } = lost;
  const contentOf = (each: Write | Read) =>
    'at' in each ? { at: each.at } : { value: each.value };
  const others = requests.filter((each) => each.asked !== asked && !isBefore(each.replied, asked));
  const { length } = others.filter((each) => isBefore(each.asked, asked));
  if (length >= MANY_REQUESTS) return ` It came while ${length} other requests had no reply yet.`;
  const twin = others.find((each) => each.replied && same(contentOf(each), contentOf(lost)));
  if (twin === undefined) return '';
  const what = 'at' in twin ? 'read of that time' : 'write of the same value';
  return ` It did reply to ${twin.client}'s ${twin.client === client ? 'other ' : ''}${what}.`;
}

/** No run lasts until the time of a read that's further ahead than this. */
const HORIZON_MS = 500;

/** The requests whose replies will come soon, if the store is right. */
export function dueSoon(run: StoreRun): readonly Request[] {
  return unanswered(run.history.state).filter((each) => dueMs(each) <= run.nowMs + HORIZON_MS);
}

/** The number of writes that were waiting in its store when a request became due. */
function writesAheadOf(request: Request, { writes }: State): number {
  const ms = dueMs(request);
  return writes.filter(
    ({ store, asked, replied }) =>
      store === request.store && asked.at <= ms && ms < (replied?.at ?? Infinity),
  ).length;
}

/** When a client's wait begins to count: at its request, or at the time that a read asks about, if that's later. */
function dueMs({ asked, at = 0 }: Request & { readonly at?: number }): number {
  return Math.max(asked.at, at);
}
