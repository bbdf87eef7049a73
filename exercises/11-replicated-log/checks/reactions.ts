// A server may leave its reaction to a short timer (docs/process.md). The rows of a schedule are written for servers that
// react at once, so a run waits for such a timer whenever it settles. `Protocol` then plays the schedule again without
// some of these waits, so that the next message comes first.
import { GRACE_MS, type ProcessId } from '#harness';
import { findDeferredWork } from '../../shared/deferred-work.ts';
import type { Sent } from '../../shared/deliveries.ts';
import { heartbeatMs } from '../replicated-log.ts';
import { messages } from './cluster.ts';
import { isDeferred, RAFT_TIMERS, type RaftFact, type RaftRun } from './state.ts';

/** What a server reacts to. A client's write isn't among them, because several should meet in a queue (see writes.ts). */
// prettier-ignore
export const PROMPTS = [
  'got AppendEntries', 'got AppendEntriesReply', 'got RequestVote', 'got RequestVoteReply', 'call',
] as const;

/** Lets the servers react to all that has reached them since the run last settled, and to their election timeouts. */
export function awaitReactions(run: RaftRun): void {
  const { history, context } = run;
  if (history.state.defers) {
    const news = history.since({ index: context.settledUpTo });
    const timeouts = news.all('timeout', { timer: 'election' });
    awaitReactionsTo(run, [...PROMPTS.flatMap((type): RaftFact[] => news.all(type)), ...timeouts]);
  }
  context.settledUpTo = run.trace.length - 1;
}

/** Gives the servers up to `GRACE_MS` from these facts on. */
export function awaitReactionsTo(run: RaftRun, prompts: readonly RaftFact[]): void {
  const last = new Map(prompts.toSorted((a, b) => a.index - b.index).map((it) => [it.by, it]));
  const leftMs = Math.max(...last.values().map(({ at }) => at + GRACE_MS - run.nowMs));
  if (leftMs > 0) run.until(() => !last.values().some((it) => isReacting(run, it)), leftMs);
}

/** Whether a short timer may still bring a server's reaction to this fact. */
function isReacting(run: RaftRun, prompt: RaftFact): boolean {
  const { by, index: cause } = prompt;
  const since = run.history.since(prompt);
  // If it has answered at once, a timer that was running already is about something else.
  const hasAnswered = messages.some(({ type }) => since.last(type, { cause }));
  if (hasAnswered && !since.all('timer-set', { cause }).some(isDeferred)) return false;
  // A timer that has run out since, and is running again, may tick for ever.
  const ticking = since.all('timeout', { by }).map(({ timer }) => timer);
  return findDeferredWork(run, by, [...RAFT_TIMERS, ...ticking]) !== undefined;
}

/**
 * Heartbeats go on while a run waits. If each message took this long, they would pile up faster than they arrive. So
 * after such a slow one, the others arrive together.
 */
const SLOW_MS = heartbeatMs / 2;

/** The messages arrive one by one, and the run is judged after each. */
export function deliverEach(run: RaftRun, sent: Sent, isSlow = false): void {
  for (const each of sent) {
    const beganMs = run.nowMs;
    run.arrive(each);
    if (!isSlow) isSlow = run.settle().nowMs - beganMs >= SLOW_MS;
  }
  if (isSlow) run.settle();
}

/** These messages of `who` reach a peer. Each answer comes back, except for the last ones, which are returned. */
export function roundTrip(run: RaftRun, who: ProcessId, peer: ProcessId, requests: Sent): Sent {
  let answers: Sent = [];
  for (const [nth, request] of requests.entries()) {
    const beganMs = run.nowMs;
    deliverEach(run, [...answers, request]);
    const isSlow = run.nowMs - beganMs >= SLOW_MS;
    if (isSlow) deliverEach(run, requests.slice(nth + 1), isSlow);
    answers = run.waiting(peer, who);
    if (isSlow) break;
  }
  return answers;
}
