// The checks that feed generated logs to servers: each request counts once, is forgotten in time, and is forgotten by all
// servers at the same entry. A "copy" is a request that's in the log again. Clients send copies for `PATIENCE_MS`, and
// after `FORGOTTEN_MS`, a request has to be gone from a server's state.
import { Feed } from './feed.ts';
import {
  checkForgotten,
  checkSteady,
  FORGOTTEN_MS,
  hasCaughtUp,
  RECOGNISABLE_AMOUNT,
  whereStatesDiffer,
} from './obligations.ts';
import { anyLogs, checkLog, type Step, withCopies } from './logs.ts';
import { BURST, isNewSecond, PATIENCE_MS } from './server.ts';
import type { AccountProtocol } from './state.ts';

/** No generated log has the request numbers right after this one. */
const UNUSED_SEQ = 2_000;

/** How far a wrong clock is ahead or behind. */
const CLOCK_SKEW_MS = 2_500;

/** A request for other requests to vary. Its amount can be recognised on disk. */
const TEMPLATE = { client: 'bob', seq: 1, command: RECOGNISABLE_AMOUNT };

/** Logs that are too short for anything to expire. Each request comes once more at the end. */
export function quickLogs(protocol: AccountProtocol, fault?: 'restarts'): void {
  for (const log of anyLogs(8, 'quick')) {
    const steps = withCopies(log, PATIENCE_MS).map((step) => ({
      ...step,
      isRestart: fault === 'restarts' && step.isRestart !== false,
    }));
    checkLog(steps, (some) => new Feed(protocol).play(some));
  }
}

/** Logs of many seconds. Each request comes again at the last moment, or never, and has to be gone in time. */
export function slowLogs(protocol: AccountProtocol): void {
  for (const [nth, log] of anyLogs(16, 'slow').entries()) {
    const steps = nth % 3 === 0 ? log : withCopies(log, PATIENCE_MS - 1);
    checkLog(steps, (some) => checkForgets(protocol, some));
  }
}

/** After the log, alice sends a request in each second, until all others have to be gone. */
function checkForgets(protocol: AccountProtocol, steps: readonly Step[]): void {
  const feed = new Feed(protocol);
  const endMs = steps.at(-1)?.at ?? 0;
  const alice = [1, 2, 3, 4].map((n) => ({
    ...TEMPLATE,
    client: 'alice',
    seq: UNUSED_SEQ + n,
    at: endMs + n * 1_000,
  }));
  const log = [...steps, ...alice];
  for (const step of log) {
    const isDue = isNewSecond(feed.lastRequestMs, step.at) && hasCaughtUp(log, step.at);
    feed.play([step]);
    if (isDue) checkForgotten(feed.world.trace, feed.judge());
  }
}

/** When the two bursts come, each with thousands of requests at once. */
const BURSTS_MS = [900, 4_900] as const;

/**
 * Plays a burst, whose first and last requests come again. Then all of them have to be gone at the first `expire` that
 * the lesson allows, after as few calls as possible. The requests around the burst are numbered from `seq`.
 */
function checkBurst(feed: Feed, at: number, seq: number, burst: NonNullable<Step['burst']>): void {
  const first = { ...TEMPLATE, seq, at };
  // Bob's first request comes before the burst, which may use his next numbers. This one comes right after it.
  const last = { ...first, seq: seq + BURST.batches * BURST.batchSize + 1 };
  const [carol, dave] = [
    { ...first, client: 'carol' },
    { ...first, client: 'dave' },
  ];
  const copies = [first, carol, last, dave];
  const later = [100, 1_100, FORGOTTEN_MS + 1].map((afterMs, i) => ({
    ...TEMPLATE,
    client: 'alice',
    seq: seq + i,
    at: at + afterMs,
  }));
  feed.play([first, carol, { ...last, burst }, dave, ...copies, ...later]);
  checkForgotten(feed.world.trace, feed.judge());
}

/** A server gets a burst of one client, and when it has forgotten that, a burst of many. */
function checkBursts(protocol: AccountProtocol): void {
  const feed = new Feed(protocol);
  checkBurst(feed, BURSTS_MS[0], 1, (nth) => ({ client: 'bob', seq: 1 + nth }));
  checkBurst(feed, BURSTS_MS[1], 3_000, (nth) => ({ client: `kiosk${nth}`, seq: 1 }));
}

/** Under a steady load, the state stops growing. And the highest load is remembered and forgotten like any other. */
export function longLife(protocol: AccountProtocol): void {
  // The log ends as a second begins, so `expire` has just run.
  const log = Array.from({ length: 61 }, (_, i) => ({
    ...TEMPLATE,
    seq: i + 1,
    // Otherwise the first reply would equal the later amounts, and couldn't be recognised on disk.
    command: (i === 0 ? 2 : 1) * RECOGNISABLE_AMOUNT,
    at: i * 500,
  }));
  const feed = new Feed(protocol).play(log);
  checkSteady(feed.world.trace);
  checkForgotten(feed.world.trace, feed.judge());
  checkBursts(protocol);
}

/** Late copies of all ages. s1 never restarts, and s2 sometimes does, or before every request. */
export function lateCopies(protocol: AccountProtocol): void {
  for (const log of anyLogs(5, 'uneven'))
    checkServersAgree(
      protocol,
      log.map((step) => ({ ...step, isRestart: true })),
    );
  for (const [i, log] of anyLogs(9, 'slow').entries()) {
    // From log to log, the copies come later. In the last four logs, s2's clock is also wrong.
    const aheadMs = i < 6 ? 0 : i % 2 === 0 ? CLOCK_SKEW_MS : -CLOCK_SKEW_MS;
    checkServersAgree(protocol, withCopies(log, PATIENCE_MS + 100 + i * 250), aheadMs);
  }
}

/**
 * A server may forget a request only a moment before the other one does, and a copy rarely comes just then. So where
 * their saved states differ, all requests come again. Only the replies are judged: right states may differ.
 */
function checkServersAgree(protocol: AccountProtocol, log: readonly Step[], aheadMs = 0): void {
  const playOnBoth = (steps: readonly Step[]): Feed => {
    const feed = new Feed(protocol, ['s1', 's2']);
    if (aheadMs !== 0) feed.world.boot().stepClock('s2', aheadMs);
    return feed.play(steps);
  };
  let differing: readonly number[] = [];
  checkLog(log, (steps) => {
    differing = whereStatesDiffer(playOnBoth(steps).world.trace);
  });
  for (const n of differing.slice(0, PROBES)) {
    const before = log.slice(0, n);
    const at = before.at(-1)?.at ?? 0;
    checkLog([...before, ...before.map((step) => ({ ...step, at, isRestart: false }))], playOnBoth);
  }
}

/**
 * How many entries with different states are probed in each log. If states always differ, a run for each entry would take
 * seconds.
 */
const PROBES = 4;
