// The steps that verbs are made of. The network holds each message between servers until one of these delivers it. An
// attempt may have message types of its own, so all that isn't a vote or an append counts as being about reads.
import { flow, impossible, type PlayedRow, type ProcessId } from '#harness';
import type { Client } from './client.ts';
import { TICK_MS } from './conditions.ts';
import { type AnyMessage, isAboutReads, isAppend, isVote } from './messages.ts';
import { ELECTION_MS, type Server, TIMERS } from './server.ts';
import type { ReadRun } from './state.ts';

type Ids = readonly ProcessId[];

/** Round trips in one exchange. Without a limit, an attempt that asks again after each answer would never end. */
const MAX_ROUND_TRIPS = 8;
/** How many batches of entries `replicateAll` sends at most: enough for the longest log. */
const MAX_BATCHES = 150;

/** The processes that have a cell in a row. */
export const reached = ({ answers }: PlayedRow) => [...answers.keys()];
export const others = (run: ReadRun, id: ProcessId) =>
  run.history.members.filter((it) => it !== id);
export const conditionsOf = (run: ReadRun) => run.history.state.conditions;
/** A server's instance. The checks only read the fields of the given log, never the attendee's. */
export const serverOf = (run: ReadRun, id: ProcessId) => run.machine(id).instance as Server;

/** Calls a process's handler for a timer now. The label is for the diagram. */
export function fireTimer(run: ReadRun, id: ProcessId, label: string, timer: string): void {
  run.call(id, label, (it) => it.timeout(timer));
}

export const campaign = (run: ReadRun, id: ProcessId) =>
  fireTimer(run, id, 'campaigns', TIMERS.election);
export const sendHeartbeat = (run: ReadRun, id: ProcessId) =>
  fireTimer(run, id, 'a heartbeat is due', TIMERS.heartbeat);

/** Lets time pass in small steps, until `isDone` or for `withinMs`. */
export function tickUntil(run: ReadRun, withinMs: number, isDone: () => boolean): void {
  for (let ms = 0; ms < withinMs && !isDone(); ms += TICK_MS) run.runFor(TICK_MS);
}

/** Leaders apply what they've committed, unless a row `lags` has stopped that. Messages to and from clients arrive. */
export function applyAndReply(run: ReadRun): void {
  const { behind, conditions } = run.history.state;
  for (const id of behind) if (!conditions.lagging.has(id)) applyAll(run, id);
  run.runFor(run.latencyMs as number);
}

/** A server applies all that it has committed, and doesn't lag any more. */
export function applyAll(run: ReadRun, id: ProcessId): void {
  conditionsOf(run).lagging.delete(id);
  run.history.state.behind.delete(id);
  fireTimer(run, id, 'gets round to applying', TIMERS.apply);
  applyAndReply(run);
}

/** Lets a client begin a request to the server `at`, and lets that request arrive. */
export function sendRequest<C = Client>(
  run: ReadRun,
  id: ProcessId,
  at: ProcessId,
  act: (it: C) => void,
) {
  applyAndReply(run.call(id, `turns to ${at}`, (it) => act(it as C)));
}

/** The messages about reads on a link arrive, each so many times. */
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

/** Delivers the messages between a server and its peers until none is left: all, or those that `which` accepts. */
export function exchange(run: ReadRun, id: ProcessId, peers: Ids, which?: typeof isAppend): void {
  const hasHeldMessages = (peer: ProcessId) =>
    run.holds(id, peer, which) || run.holds(peer, id, which);
  for (let turn = 0; turn < MAX_ROUND_TRIPS && peers.some(hasHeldMessages); turn++) {
    flow(run, [id], peers, which);
    flow(run, peers, [id], which);
    applyAndReply(run);
  }
}

/** A leader sends some followers one batch of entries. */
export function replicate(run: ReadRun, id: ProcessId, followers: Ids): void {
  if (!followers.every((to) => run.holds(id, to, isAppend))) sendHeartbeat(run, id);
  exchange(run, id, followers, isAppend);
}

/** A leader sends batches until these followers have its whole log. On links that aren't held, each needs `batchMs`. */
export function replicateAll(run: ReadRun, id: ProcessId, followers: Ids, batchMs = 0): void {
  for (let batches = 0; batches < MAX_BATCHES; batches++) {
    const last = run.history.last('append');
    replicate(run, id, followers);
    if (run.runFor(batchMs).history.last('append') === last) return;
  }
}

/** The last leader and some followers talk until something is done, or time is up. Returns whether it's done. */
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

/** The winner of the last election. */
export const leaderOf = (run: ReadRun) => run.history.state.elections.at(-1)?.by ?? 's1';

/** A server wins with the votes of the row's servers. One that doesn't know the newest term needs a second try. */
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

/** The value that a word of a row stands for. */
export const valueOf = (run: ReadRun, word: string) =>
  word === "''" ? '' : String(run.values[word] ?? word);

/** A client writes at a server, which sends the entry to these followers. */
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

/** The cells for an answer that arrives. */
export const ARRIVALS = ['answers', 'twice', 'repeats'];
/**
 * How often an answer arrives, by its cell. To a leader that counts messages, three copies look like a majority of five.
 */
export const COPIES: Readonly<Record<string, number>> = { twice: 2, repeats: 3 };

/** A leader gets the answers that are on the way from the row's servers. */
export function deliverAnswers(run: ReadRun, { who, answers }: PlayedRow): void {
  for (const [from, cell] of answers) deliver(run, from, who, COPIES[cell]);
  applyAndReply(run);
}
