// The checks that feed generated logs to servers: each request counts once, is forgotten in time, and is forgotten by
// all servers at the same entry.
import { Feed } from './feed.ts';
import {
  checkForgotten,
  checkSteady,
  FORGOTTEN_MS,
  hasCaughtUp,
  MARKED,
  whereStatesDiffer,
} from './obligations.ts';
import { anyLogs, checkLog, type Step, withCopies } from './logs.ts';
import { CROWD, isTick, PATIENCE_MS } from './server.ts';
import type { AccountProtocol } from './state.ts';

/** A request for other requests to vary. Its amount can be recognised on disk. */
const TEMPLATE = { client: 'bob', seq: 1, command: MARKED };

/** Logs that are too short for anything to expire. Each request comes once more at the end. */
export function quickLogs(protocol: AccountProtocol, trouble?: 'restarts'): void {
  for (const log of anyLogs(8, 'quick')) {
    const steps = withCopies(log, PATIENCE_MS).map((step) => ({
      ...step,
      isRestart: trouble === 'restarts' && step.isRestart !== false,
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
    seq: 2_000 + n,
    at: endMs + n * 1_000,
  }));
  const log = [...steps, ...alice];
  for (const step of log) {
    const isDue = isTick(feed.at, step.at) && hasCaughtUp(log, step.at);
    feed.play([step]);
    if (isDue) checkForgotten(feed.world.trace, feed.past());
  }
}

/** When a rush comes: thousands of requests at once. */
const RUSH_MS = 900;

/**
 * A rush of one client, and one of many. Its first and last requests come again. Then all of them have to be gone at
 * the first `expire` that the brief allows, after as few calls as possible.
 */
function checkRushes(protocol: AccountProtocol): void {
  const first = { ...TEMPLATE, at: RUSH_MS };
  const last = { ...first, seq: CROWD.steps * CROWD.requests + 2 };
  const [carol, dave] = [
    { ...first, client: 'carol' },
    { ...first, client: 'dave' },
  ];
  const copies = [first, carol, last, dave];
  const later = [1_000, 2_000, RUSH_MS + FORGOTTEN_MS + 1].map((at, i) => ({
    ...TEMPLATE,
    client: 'alice',
    seq: i + 1,
    at,
  }));
  for (const crowd of [
    (nth: number) => ({ client: 'bob', seq: TEMPLATE.seq + nth }),
    (nth: number) => ({ client: `kiosk${nth}`, seq: 1 }),
  ]) {
    const feed = new Feed(protocol);
    feed.play([first, carol, { ...last, crowd }, dave, ...copies, ...later]);
    checkForgotten(feed.world.trace, feed.past());
  }
}

/** Under a steady load, the state stops growing. And the highest load is remembered and forgotten like any other. */
export function longLife(protocol: AccountProtocol): void {
  const log = Array.from({ length: 60 }, (_, i) => ({
    ...TEMPLATE,
    seq: i + 1,
    command: 1,
    at: i * 500,
  }));
  checkSteady(new Feed(protocol).play(log).world.trace);
  checkRushes(protocol);
}

/** Late copies of all ages. s1 never restarts, and s2 sometimes does, or before every request. */
export function lateCopies(protocol: AccountProtocol): void {
  for (const log of anyLogs(5, 'uneven'))
    checkAlike(
      protocol,
      log.map((step) => ({ ...step, isRestart: true })),
    );
  for (const [i, log] of anyLogs(9, 'slow').entries()) {
    const aheadMs = i < 6 ? 0 : i % 2 === 0 ? 2_500 : -2_500;
    checkAlike(protocol, withCopies(log, PATIENCE_MS + 100 + i * 250), aheadMs);
  }
}

/**
 * A server may forget a request only a moment before the other one does, and a copy rarely comes just then. So where
 * their saved states differ, all requests come again. Only the replies are judged: right states may differ.
 */
function checkAlike(protocol: AccountProtocol, log: readonly Step[], aheadMs = 0): void {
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

/** How many entries with different states are probed in each log. If states always differ, a run for each entry would take seconds. */
const PROBES = 4;
