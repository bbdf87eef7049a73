// The moves that examples, the game and generated runs are made of: clients send requests, clocks jump, and time passes.
import { type ProcessId, same, says } from '#harness';
import type { Message } from '../commit-wait.ts';
import { checkDeadlines, dueSoon, MAX_WAIT_MS } from './deadlines.ts';
import type { StoreRun } from './state.ts';

/** How far before a version a read asks. It's less than 1 ms, because timestamps may have fractions. */
const MOMENT_MS = 0.25;

/** How long the guarantees of safety wait for a reply: much longer than a client has to. */
const GIVE_UP_MS = 1_000;
const MAX_IDLE_EVENTS = 500;

export function sendRequest(
  run: StoreRun,
  client: ProcessId,
  store: ProcessId,
  request: Message,
): void {
  says(run, client, store, request);
  run.settle();
}

/** Sends a write, unless an equal one is still waiting, because their replies couldn't be told apart. */
export function write(run: StoreRun, client: ProcessId, store: ProcessId, value: unknown): void {
  const isWaiting = run.history.state.writes.some(
    (each) =>
      !each.replied && each.client === client && each.store === store && same(each.value, value),
  );
  if (!isWaiting) sendRequest(run, client, store, { type: 'commit', value });
}

/** Sends so many writes in one ms. */
export function writeBurst(
  run: StoreRun,
  client: ProcessId,
  store: ProcessId,
  count: number,
): void {
  for (let i = 1; i <= count; i++) write(run, client, store, `v${i}`);
}

/** Writes and reads wait while the store's clock is `offMs` behind. Then it jumps as far ahead, and many waits end at once. */
export function pileUp(
  run: StoreRun,
  client: ProcessId,
  store: ProcessId,
  count: number,
  offMs: number,
): void {
  setClock(run, store, -offMs);
  writeBurst(run, client, store, count);
  for (const ms of [0, 2, 7, 11]) read(run, 'bob', store, run.nowMs + ms);
  // If the burst got timestamps in fractions of a ms, those may collide with that of a write in the next ms.
  wait(run, 1);
  write(run, 'carol', store, 'next');
  // A commit wait takes twice the uncertainty, so the clock jumps just before the first one ends.
  wait(run, Math.max(0, 2 * offMs - 2));
  setClock(run, store, offMs);
}

/** While the store's clock is `offMs` ahead, a client writes, and bob keeps reading the ms that this clock has just left. */
export function watchWrite(
  run: StoreRun,
  client: ProcessId,
  store: ProcessId,
  offMs: number,
): void {
  setClock(run, store, offMs);
  write(run, client, store, 'watched');
  for (let ms = 0; ms <= 2 * offMs; ms++) {
    wait(run, 1);
    read(run, 'bob', store, run.nowMs + offMs - 1);
  }
}

/**
 * Bob reads the near future while the store's clock is `offMs` ahead, and then it jumps as far behind. Before a client
 * writes, the store has time to look at its clock, but the clock hasn't made up for the jump.
 */
export function setBack(run: StoreRun, client: ProcessId, store: ProcessId, offMs: number): void {
  setClock(run, store, offMs);
  wait(run, offMs);
  for (const times of [2, 2.5, 3]) read(run, 'bob', store, run.nowMs + times * offMs);
  setClock(run, store, -offMs);
  wait(run, offMs);
  write(run, client, store, 'after');
}

export function read(run: StoreRun, client: ProcessId, store: ProcessId, at: number): void {
  sendRequest(run, client, store, { type: 'read', at });
}

/** Reads at the timestamp of a store's last committed write. */
export function reread(run: StoreRun, client: ProcessId, store: ProcessId): void {
  const last = run.history.state.writes.findLast((each) => each.store === store && each.replied);
  read(run, client, store, last?.timestamp ?? 0);
}

/** Reads at the timestamp of each committed write, and a moment before it. */
export function readAllVersions(run: StoreRun): void {
  for (const { store, timestamp, replied } of run.history.state.writes) {
    if (!replied) continue;
    read(run, 'bob', store, timestamp);
    read(run, 'bob', store, timestamp - MOMENT_MS);
  }
}

/** How far a store's clock is ahead of the true time, in ms. */
export function aheadMsOf(run: StoreRun, store: ProcessId): number {
  return run.context.aheadMs.get(store) ?? 0;
}

/** Says how far a store's clock is ahead when the run begins. The diagram shows no jump for that. */
export function startClock(run: StoreRun, store: ProcessId, aheadMs: number): void {
  run.machine(store).clock.step(aheadMs);
  run.context.aheadMs.set(store, aheadMs);
}

/** Makes a store's clock jump, so that it's so far ahead of the true time. */
export function setClock(run: StoreRun, store: ProcessId, aheadMs: number): void {
  const byMs = aheadMs - aheadMsOf(run, store);
  if (byMs !== 0) run.stepClock(store, byMs);
  run.context.aheadMs.set(store, aheadMs);
}

export function wait(run: StoreRun, ms: number): void {
  run.runFor(ms).settle();
}

/** Lets a long time pass. Stops early after `maxEvents`, because a store may keep a timer running. */
export function idle(run: StoreRun, ms: number, maxEvents = MAX_IDLE_EVENTS): void {
  const maxLength = run.trace.length + maxEvents;
  const endMs = run.nowMs + ms;
  for (let stepMs = 1; run.nowMs < endMs && run.trace.length < maxLength; stepMs *= 2)
    wait(run, Math.min(stepMs, endMs - run.nowMs));
}

/** Waits until the very ms in which the last write is committed. Gives up silently, because only safety is judged. */
export function awaitCommit(run: StoreRun): void {
  for (let ms = 0; ms < GIVE_UP_MS; ms++) {
    const last = run.history.state.writes.at(-1);
    if (last === undefined || last.replied) return;
    run.runFor(1);
  }
}

/** Waits for all replies but those to reads of a distant time. Gives up silently, because only safety is judged. */
export function awaitReplies(run: StoreRun): void {
  for (let ms = 0; ms < GIVE_UP_MS && dueSoon(run).length > 0; ms += 20) wait(run, 20);
}

/** Waits until a client has its replies, or all clients have. @throws Broken if a reply misses its deadline */
export function expectReplies(run: StoreRun, client?: ProcessId, graceMs = 0): void {
  const isWaiting = () => dueSoon(run).some((each) => (client ?? each.client) === each.client);
  // A client goes on in the very ms of its reply.
  const stepMs = client === undefined ? 10 : 1;
  for (let ms = stepMs; isWaiting(); ms += stepMs) {
    run.runFor(stepMs);
    if (ms % MAX_WAIT_MS === 0) checkDeadlines(run, graceMs);
  }
  checkDeadlines(run, graceMs);
}

/** For the examples. They need their replies, but a slow store is safe, and should only lose the guarantee `in-time`. */
export function expectRepliesPatiently(run: StoreRun, client?: ProcessId): void {
  expectReplies(run, client, GIVE_UP_MS - MAX_WAIT_MS);
}
