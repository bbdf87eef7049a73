// The building blocks of this exercise's scripted tests. A test is a schedule of rows such as `s1 leads` or
// `alice reads at s1`, and the verbs that play those rows (verbs.ts and the other *-verbs.ts) call the functions here.
// The servers run a given Raft log, to which the attendee adds reads. The network holds back every message between
// servers until a function here delivers it, so a row decides who hears what, whereas clients' messages just arrive. An
// attempt may have message types of its own, so any that isn't a vote or an append counts as being about reads.
import { impossible, type PlayedRow, type ProcessId } from '#harness';
import { findDeferredWork } from '../../shared/deferred-work.ts';
import { flow } from '../../shared/deliveries.ts';
import type { Client } from './client.ts';
import { TICK_MS } from './conditions.ts';
import { type AnyMessage, isAboutReads, isAppend, isVote } from './messages.ts';
import { ELECTION_MS, type Server, TIMERS } from './server.ts';
import type { ReadRun } from './state.ts';

type Ids = readonly ProcessId[];

/**
 * The most round trips in one `exchange`. Without a limit, an attempt that asks again after each answer would never
 * end.
 */
const MAX_ROUND_TRIPS = 8;
/** How many batches of entries `replicateAll` sends at most: enough for the longest log. */
const MAX_BATCHES = 150;

// ── Looking things up ────────────────────────────────────────────────────────────────────────────

/** The processes that a row's messages reach: those that have a cell in it. */
export const reached = ({ answers }: PlayedRow) => [...answers.keys()];
/** All servers except `id`. */
export const others = (run: ReadRun, id: ProcessId) =>
  run.history.members.filter((it) => it !== id);
/** The conditions that earlier rows have set, such as which servers lag (see conditions.ts). */
export const conditionsOf = (run: ReadRun) => run.history.state.conditions;
/** A server's instance. The checks only read the fields of the given log, never the attendee's. */
export const serverOf = (run: ReadRun, id: ProcessId) => run.machine(id).instance as Server;
/** The winner of the last election, or s1 if there hasn't been one. */
export const leaderOf = (run: ReadRun) => run.history.state.elections.at(-1)?.by ?? 's1';
/** The value that a word of a row stands for: x, y and z are the run's values, and `''` is the empty text. */
export const valueOf = (run: ReadRun, word: string) =>
  word === "''" ? '' : String(run.values[word] ?? word);

// ── Timers, and applying committed entries ───────────────────────────────────────────────────────

/**
 * Calls a process's `timeout` handler now, as if that timer had run out. The label describes the event in the diagram.
 */
export function fireTimer(run: ReadRun, id: ProcessId, label: string, timer: string): void {
  run.call(id, label, (it) => it.timeout(timer));
}

export const campaign = (run: ReadRun, id: ProcessId) =>
  fireTimer(run, id, 'campaigns', TIMERS.election);
export const sendHeartbeat = (run: ReadRun, id: ProcessId) =>
  fireTimer(run, id, 'a heartbeat is due', TIMERS.heartbeat);

/** Lets time pass in steps of `TICK_MS`, until `isDone` returns true or `withinMs` have passed. */
export function tickUntil(run: ReadRun, withinMs: number, isDone: () => boolean): void {
  for (let ms = 0; ms < withinMs && !isDone(); ms += TICK_MS) run.runFor(TICK_MS);
}

/**
 * Waits for the short timers to which these servers may have left their reaction to a message that has just arrived. A
 * timer that runs again after it has run out may tick for ever, so it's only awaited once.
 */
export function awaitReactions(run: ReadRun, ids: Ids): void {
  if (!ids.some((id) => findDeferredWork(run, id))) return;
  const { length } = run.trace;
  const ticking = (id: ProcessId) =>
    run.trace.events
      .slice(length)
      .flatMap((event) => (event.kind === 'timeout' && event.process === id ? [event.timer] : []));
  run.until(() => !ids.some((id) => findDeferredWork(run, id, ticking(id))));
}

/**
 * Finishes what a delivery has set off. The given log applies committed entries in a step of its own, so that tests can
 * delay it. Here, each leader with such entries applies them, unless a row such as `s1 lags` has stopped it. Then one
 * message delay passes, in which the messages to and from clients arrive.
 */
export function applyAndReply(run: ReadRun): void {
  const { behind, conditions } = run.history.state;
  for (const id of behind) if (!conditions.lagging.has(id)) applyAll(run, id);
  run.runFor(run.latencyMs as number);
}

/** Makes a server apply all the entries that it has committed, and ends its lagging. */
export function applyAll(run: ReadRun, id: ProcessId): void {
  conditionsOf(run).lagging.delete(id);
  run.history.state.behind.delete(id);
  fireTimer(run, id, 'gets round to applying', TIMERS.apply);
  applyAndReply(run);
}

// ── Messages ─────────────────────────────────────────────────────────────────────────────────────

/** Has the client `id` begin a request to the server `at`, by calling `act` on it, and lets that request arrive. */
export function sendRequest<C = Client>(
  run: ReadRun,
  id: ProcessId,
  at: ProcessId,
  act: (it: C) => void,
) {
  applyAndReply(run.call(id, `turns to ${at}`, (it) => act(it as C)));
}

/**
 * Delivers the held messages about reads from one server to another, each `times` times. Those in `except` stay held.
 */
export function deliver(
  run: ReadRun,
  from: ProcessId,
  to: ProcessId,
  times = 1,
  except: readonly unknown[] = [],
): void {
  for (const message of run.held(from, to) as AnyMessage[]) {
    if (!isAboutReads(message) || except.includes(message)) continue;
    const isIt = (each: unknown) => each === message;
    for (let n = 1; n < times; n++) run.deliverCopy(from, to, isIt);
    run.deliver(from, to, isIt);
  }
}

/**
 * Delivers messages back and forth between the server `id` and its `peers`, until none is held or `MAX_ROUND_TRIPS` are
 * over. `which` selects a kind of message, such as `isVote`. Without it, all are delivered.
 */
export function exchange(run: ReadRun, id: ProcessId, peers: Ids, which?: typeof isAppend): void {
  const hasHeldMessages = (peer: ProcessId) =>
    run.holds(id, peer, which) || run.holds(peer, id, which);
  for (let turn = 0; turn < MAX_ROUND_TRIPS && peers.some(hasHeldMessages); turn++) {
    flow(run, [id], peers, which);
    flow(run, peers, [id], which);
    applyAndReply(run);
  }
}

/**
 * Has the leader `id` send these followers one batch of entries, and get their replies. A heartbeat makes it send the
 * batch, unless one is already on the way to each of them.
 */
export function replicate(run: ReadRun, id: ProcessId, followers: Ids): void {
  if (!followers.every((to) => run.holds(id, to, isAppend))) sendHeartbeat(run, id);
  exchange(run, id, followers, isAppend);
}

/**
 * Has a leader send batches until these followers have its whole log, which shows when a batch makes no server append
 * to its disk. `batchMs` pass after each batch, because messages on links that aren't held need time to arrive.
 */
export function replicateAll(run: ReadRun, id: ProcessId, followers: Ids, batchMs = 0): void {
  for (let batches = 0; batches < MAX_BATCHES; batches++) {
    const last = run.history.last('append');
    replicate(run, id, followers);
    if (run.runFor(batchMs).history.last('append') === last) return;
  }
}

/**
 * Lets the latest leader and these followers exchange messages while time passes, until `isDone` returns true or `ms`
 * have passed. That's how a row waits for a read to be answered. Messages about reads go first, and the log's own only
 * follow if those weren't enough. Returns the final result of `isDone`.
 */
export function talkUntil(run: ReadRun, followers: Ids, ms: number, isDone: () => boolean) {
  const leader = leaderOf(run);
  const untilMs = run.nowMs + ms;
  for (let ticks = 1; !isDone(); ticks++) {
    exchange(run, leader, followers, isAboutReads);
    if (!isDone()) exchange(run, leader, followers);
    if (isDone() || run.nowMs > untilMs) break;
    run.runFor(TICK_MS);
    // Once, at half time, the followers catch up. An attempt needs that if its reads go through the log, or if its
    // followers answer reads themselves.
    if (ticks * TICK_MS !== ms / 2) continue;
    replicateAll(run, leader, followers);
    for (const id of followers) applyAll(run, id);
  }
  return isDone();
}

/**
 * Makes the row's server win an election, with the votes of the servers that have a cell. Unless `isAtOnce`, the
 * longest election timeout passes first. A server that doesn't know the newest term loses once, so it gets a second
 * try.
 */
export function elect(run: ReadRun, row: PlayedRow, isAtOnce: boolean): void {
  const { length } = run.history.state.elections;
  run.runFor(isAtOnce ? 0 : ELECTION_MS.max);
  for (let tries = 0; tries < 2; tries++) {
    campaign(run, row.who);
    exchange(run, row.who, reached(row), isVote);
    if (run.history.state.elections.length > length) return;
  }
  impossible(`${row.who} campaigned twice, and didn't get these votes`);
}

/** Has a client write the value of `word` at the server `at`, which then replicates the entry to these followers. */
export function write(
  run: ReadRun,
  client: ProcessId,
  word: string,
  at: ProcessId,
  followers: Ids,
): void {
  sendRequest(run, client, at, (it) => it.writes(valueOf(run, word), at));
  if (followers.length > 0) replicate(run, at, followers);
}

/**
 * Before it serves a read, a leader asks its followers whether it still leads. These are the words with which a table's
 * cell says that a follower's answer arrives: once, twice, or three times.
 */
export const ARRIVALS = ['answers', 'twice', 'repeats'];
/**
 * How often an answer arrives, by its cell. Default: once. To a leader that counts messages instead of their senders,
 * three copies look like a majority of five.
 */
export const COPIES: Readonly<Record<string, number>> = { twice: 2, repeats: 3 };

/** Delivers the held answers of the row's followers to its leader, each as often as its cell says. */
export function deliverAnswers(run: ReadRun, { who, answers }: PlayedRow): void {
  for (const [from, cell] of answers) deliver(run, from, who, COPIES[cell]);
  // A walk doesn't wait, so that the next event may come while the leader still holds the answers. A table does that
  // when it's played again.
  if ([...answers.keys()].some((id) => run.drawnCell(id))) awaitReactions(run, [who]);
  applyAndReply(run);
}
