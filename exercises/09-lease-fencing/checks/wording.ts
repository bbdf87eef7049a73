// The sentences about a write to the lock that broke an invariant. They search the trace for the likely cause.
// The lock is the object in the store that has the lease: its holder and its fencing token. `when` gives ` at 20 ms`.
import type { ProcessId, Trace, TraceEvent } from '#harness';
import { when } from '../../shared/wording.ts';
import { answerMs, leaseMs, type Message } from '../lease-fencing.ts';
import type { Action, LeaseRule, Past } from './state.ts';

/**
 * Says how a write to the lock came to break the invariant that tokens only grow. The worker `by` wrote a lock with this
 * `holder` and `token`, at the time `at` and the trace's entry `index`. Returns the sentence, and the earlier write that
 * it refers to.
 */
export function staleWrite(
  { by, worker: holder, token, at, index }: Action,
  past: Past,
  trace?: Trace,
): ReturnType<LeaseRule> {
  // Two earlier writes: `lock` is the last one, and `newest` the first with the highest token. Their `worker` is the
  // holder.
  const { lock, newest } = past as Past & { readonly newest: Action };
  const takeover = `${newest.worker} had taken over${when(newest)}, with token ${newest.token}`;
  const { heldToken, conditionHint } = inspectPut(index, trace);
  // The write freed the lock: a free lock has an empty holder.
  if (holder === '') {
    const gave = `${by} gave up a lease that wasn't its own anymore${when({ at })}`;
    return [`${gave}: ${takeover}.${conditionHint}`, newest];
  }
  // It renewed a lease after another worker's takeover. `past["anna's"]` is the last write that made anna the holder.
  if (newest.worker !== by && (heldToken === token || past[`${by}'s`]?.token === token)) {
    const renewed = `${by} renewed a lease that wasn't its own anymore${when({ at })}`;
    return [`${renewed}: ${takeover}.${conditionHint}`, newest];
  }
  // It was a renewal that a later write of the same worker overtook.
  if (heldToken === token) {
    const late = `${by}'s renewal with token ${token} was written too late${when({ at })}`;
    const since = lock?.worker === '' ? 'given up that lease' : `got token ${newest.token}`;
    return [`${late}: ${by} had already ${since}.${conditionHint}`, lock ?? newest];
  }
  // Otherwise, it began a new lease with a token that's too low.
  const took = `${by} took a new lease with token ${token}${when({ at })}`;
  const had = `${newest.worker} had token ${newest.token} before that`;
  // A deleted lock counts as token 0.
  if (lock?.token === 0) {
    const gone = `${lock.by} deleted or reset the lock${when(lock)}`;
    return [`${gone}. So ${took}, although ${had}.`, lock];
  }
  // Tokens that are this far apart were probably read from the workers' clocks.
  const areTokensTimes = newest.token - token > leaseMs && !haveOneClock(trace, by, newest.worker);
  const clockHint = areTokensTimes ? DIFFERENT_CLOCKS : '';
  const hasRestarted =
    newest.by === by &&
    trace
      ?.all('restart')
      .some((each) => each.process === by && each.index > newest.index && each.index < index);
  return [
    `${took}, but ${had}.${clockHint}${hasRestarted ? ` ${by} restarted in between.` : ''}`,
    newest,
  ];
}

/**
 * Finds the PUT behind the change of the lock at the trace's entry `index`. Returns the token that its sender held when
 * it sent it, and a sentence if the PUT had no condition.
 */
function inspectPut(
  index = -1,
  trace?: Trace,
): { heldToken?: number | undefined; conditionHint: string } {
  const causeOf = (event?: TraceEvent) =>
    event && 'cause' in event ? trace?.events[event.cause ?? -1] : undefined;
  const got = causeOf(trace?.events[index]);
  const sent = causeOf(got);
  if (got?.kind !== 'deliver' || sent === undefined) return { conditionHint: '' };
  const put = got.message as Message;
  if (put.type !== 'PUT') return { conditionHint: '' };
  const note = trace
    ?.all('note')
    .findLast((each) => each.process === got.from && each.index < sent.index);
  // A worker that gets the lease makes a note with its token in `leads`.
  const { leads: heldToken } = (note?.about ?? {}) as { readonly leads?: number };
  const isUnconditional = !('ifMatch' in put.condition) && put.condition.ifNoneMatch === undefined;
  // The sentence says when the PUT was sent if it took longer than a worker waits for an answer.
  const subject = got.at - sent.at > answerMs ? `Its PUT, sent${when(sent)},` : 'Its PUT';
  return { heldToken, conditionHint: isUnconditional ? ` ${subject} had no condition.` : '' };
}

/**
 * One more sentence for a worker that took over too early, at `tookMs`: how long it had watched the holder's last write,
 * `lock`. If it read the lock only once, it may have gone by the holder's clock, so differing clocks are mentioned.
 */
export function watchedHint(
  trace: Trace | undefined,
  id: ProcessId,
  lock: Action,
  tookMs: number,
): string {
  // The answers to the worker's GETs that the store sent after that write.
  const lockReads = (trace?.all('deliver') ?? []).filter(
    ({ process, message, cause = 0, at }) =>
      process === id && cause > (lock.index ?? 0) && at < tookMs && 'lock' in (message as object),
  );
  const [first, last] = [lockReads[0], lockReads.at(-1)];
  if (first === undefined || last === undefined) return '';
  if (first !== last) return ` ${id} had only watched that ETag for ${last.at - first.at} ms.`;
  return haveOneClock(trace, id, lock.worker)
    ? ` ${id} had seen that ETag only once.`
    : DIFFERENT_CLOCKS;
}

const DIFFERENT_CLOCKS = ' Their clocks show different times.';

/** Whether these workers' clocks agree, because the test has shifted none of them. */
function haveOneClock(trace: Trace | undefined, ...workers: readonly ProcessId[]): boolean {
  return !trace?.all('clock-step').some(({ process }) => workers.includes(process));
}
