// The sentences about a write to the lock that broke an invariant. They search the trace for the likely cause.
import { type ProcessId, type Trace, type TraceEvent, when } from '#harness';
import { answerMs, leaseMs, type Message } from '../lease-fencing.ts';
import type { Action, LeaseRule, Past } from './state.ts';

/** Says how a write to the lock came to break the invariant that tokens only grow. */
export function staleWrite(
  { by, worker, token, at, index }: Action,
  past: Past,
  trace?: Trace,
): ReturnType<LeaseRule> {
  const { lock, newest } = past as Past & { readonly newest: Action };
  const theirs = `${newest.worker} had taken over${when(newest)}, with token ${newest.token}`;
  const { held, why: how } = aboutPut(index, trace);
  if (worker === '') {
    const gave = `${by} gave up a lease that wasn't its own anymore${when({ at })}`;
    return [`${gave}: ${theirs}.${how}`, newest];
  }
  if (newest.worker !== by && (held === token || past[`${by}'s`]?.token === token)) {
    const renewed = `${by} renewed a lease that wasn't its own anymore${when({ at })}`;
    return [`${renewed}: ${theirs}.${how}`, newest];
  }
  if (held === token) {
    const late = `${by}'s renewal with token ${token} was written too late${when({ at })}`;
    const since = lock?.worker === '' ? 'given up that lease' : `got token ${newest.token}`;
    return [`${late}: ${by} had already ${since}.${how}`, lock ?? newest];
  }
  const took = `${by} took a new lease with token ${token}${when({ at })}`;
  const had = `${newest.worker} had token ${newest.token} before that`;
  if (lock?.token === 0) {
    const gone = `${lock.by} removed the last token from the store${when(lock)}`;
    return [`${gone}. So ${took}, although ${had}.`, lock];
  }
  // Tokens that are this far apart look like times.
  const isTime = newest.token - token > leaseMs && !haveOneClock(trace, by, newest.worker);
  const why = isTime ? DIFFERENT_CLOCKS : '';
  const hasRestarted =
    newest.by === by &&
    trace
      ?.all('restart')
      .some((each) => each.process === by && each.index > newest.index && each.index < index);
  return [
    `${took}, but ${had}.${why}${hasRestarted ? ` ${by} restarted in between.` : ''}`,
    newest,
  ];
}

/** About the PUT that changed the lock: the token that its sender `held` when it sent it, and `why` it got through. */
function aboutPut(index = -1, trace?: Trace): { held?: number | undefined; why: string } {
  const causeOf = (event?: TraceEvent) =>
    event && 'cause' in event ? trace?.events[event.cause ?? -1] : undefined;
  const got = causeOf(trace?.events[index]);
  const sent = causeOf(got);
  if (got?.kind !== 'deliver' || sent === undefined) return { why: '' };
  const put = got.message as Message;
  if (put.type !== 'PUT') return { why: '' };
  const note = trace
    ?.all('note')
    .findLast((each) => each.process === got.from && each.index < sent.index);
  const { leads: held } = (note?.about ?? {}) as { readonly leads?: number };
  const isBlind = !('ifMatch' in put.condition) && put.condition.ifNoneMatch === undefined;
  const its = got.at - sent.at > answerMs ? `Its PUT, sent${when(sent)},` : 'Its PUT';
  return { held, why: isBlind ? ` ${its} had no condition.` : '' };
}

/** One more sentence: how long a worker had watched the lock that it took too early. Clocks are only a suspect if it didn't wait at all. */
export function watchedHint(
  trace: Trace | undefined,
  id: ProcessId,
  lock: Action,
  tookMs: number,
): string {
  const looks = (trace?.all('deliver') ?? []).filter(
    ({ process, message, cause = 0, at }) =>
      process === id && cause > (lock.index ?? 0) && at < tookMs && 'lock' in (message as object),
  );
  const [first, last] = [looks[0], looks.at(-1)];
  if (first === undefined || last === undefined) return '';
  if (first !== last) return ` ${id} had only watched that ETag for ${last.at - first.at} ms.`;
  return ` ${id} had seen that ETag only once.${haveOneClock(trace, id, lock.worker) ? '' : DIFFERENT_CLOCKS}`;
}

const DIFFERENT_CLOCKS = ' Their clocks show different times.';

function haveOneClock(trace: Trace | undefined, ...workers: readonly ProcessId[]): boolean {
  return !trace?.all('clock-step').some(({ process }) => workers.includes(process));
}
