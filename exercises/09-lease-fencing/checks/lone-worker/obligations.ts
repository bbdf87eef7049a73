// What anna has to do in a run where she is the only real worker: take the lease, renew it and give it up, all in time.
// Each function throws if she hasn't, unless a fault excuses her.
import { hangs, type TraceEvent, unexpected } from '#harness';
import { when } from '../../../shared/wording.ts';
import { answerMs, leaseMs, type Message, renewMs } from '../../lease-fencing.ts';
import type { World } from '../cluster.ts';
import { hasCrossedRenewal } from '../deferred-work.ts';
import { failReusedToken } from '../invariants.ts';
import type { Limit, Limits } from '../limits.ts';
import type { Past } from '../state.ts';
import { type Done, notedIn, type State, type Working } from './state.ts';
import type { FaultLog } from './fault-log.ts';
import { failMissingLease } from '../missing-lease.ts';

/** A run so far. */
export interface Observed {
  readonly world: World;
  /**
   * The last write to the `lock`, and the last one that made her its holder (`anna's`). A write's `worker` is the holder.
   */
  readonly past: Past;
  readonly anna: State;
  readonly faults: FaultLog;
  readonly limits: Limits;
  /** What she has been through in a long run, as a sentence. The diagram doesn't go back that far. */
  readonly earlier: string;
}

/** Each judges one of her events, with her state before it. */
export const rules = [keepsLease, usesNewToken, retriesAfterConflict];

/** Checks the one thing that she owes now, if any: to free the lock, take it, renew it, or notice that it's gone. */
export function checkProgress(run: Observed): void {
  const { task, lease } = run.anna;
  const hasLock = run.past['lock']?.worker === 'anna';
  if (task.is === 'done' && hasLock) givesUp(run, task);
  if (task.is !== 'working') return;
  if (!lease.held) takesInTime(run, task);
  else if (hasLock) renewsInTime(run);
  else noticesTakeover(run, lease.held);
}

/** Without a fault, she neither calls `lose()` nor changes her token. */
function keepsLease({ world, anna, faults }: Observed, event: TraceEvent): void {
  // If the event is her note that she holds a lease (`leads`) or has `lost` one, that field has the token.
  const { leads, lost } = notedIn(event);
  const { held, lastToken } = anna.lease;
  if ((leads ?? lost) === undefined || !held || faults.anySince(held.at - leaseMs)) return;
  const dropped = `anna dropped its lease with token ${lastToken}${when(event)}`;
  const although = 'although no request had failed and no other worker had taken it';
  unexpected(`${dropped}, ${although}.`, world.trace, event);
}

/** Each task has a higher token than her earlier ones. */
function usesNewToken({ world, anna }: Observed, event: TraceEvent): void {
  const { leads } = notedIn(event);
  if (leads === undefined || leads > anna.lease.spentToken) return;
  failReusedToken(world.trace, event, leads);
}

/** After a 409, she asks again before her next renewal. */
function retriesAfterConflict({ world, anna, faults }: Observed, event: TraceEvent): void {
  const conflict = anna.request?.conflict;
  if (!conflict || event.kind !== 'timeout' || event.timer !== 'renew') return;
  const tookItForSuccess = Math.round(event.at - conflict.at) === renewMs;
  const isExcused = faults.since(conflict.at - leaseMs).some(({ kind }) => kind !== '409');
  if (!tookItForSuccess || isExcused) return;
  const said = `The store said 409 to anna's renewal${when(conflict)}, so nothing was written`;
  const did = 'anna went on as if it had worked, and asked nothing until its next renewal';
  unexpected(`${said}. But ${did}.`, world.trace, conflict, event);
}

function takesInTime(run: Observed, task: Working): void {
  const [limit, dueMs] = deadlineToTake(run, task);
  if (run.limits.isMissed(limit, run.world.nowMs - dueMs))
    failMissingLease(run.world, 'anna', run.past, run.earlier);
}

/** The lesson's two limits: one for a free lease, and one for a takeover, which restarts with each write or fault. */
function deadlineToTake({ past, anna, faults }: Observed, task: Working): readonly [Limit, number] {
  const { beganMs, isContended } = task;
  // The short limit is for a task's first lease, if no rival has had the lock, and at most one request has failed.
  const isFirstLease = anna.lease.lastToken === anna.lease.spentToken;
  if (!isContended && isFirstLease && faults.areMildSince(beganMs))
    return ['takesFreeLease', beganMs + (faults.anySince(beganMs) ? leaseMs : leaseMs / 2)];
  const noticedMs = faults.anySince(beganMs) ? faults.latestMs + answerMs : 0;
  return ['takesOver', Math.max(beganMs, past['lock']?.at ?? 0, noticedMs) + 3 * leaseMs];
}

/** She renews before the lease runs out. After worse than one failed request, she has three leases to recover. */
function renewsInTime({ world, past, faults, earlier }: Observed): void {
  const writtenMs = past['lock']?.at ?? 0;
  if (world.nowMs - writtenMs <= leaseMs) return;
  if (!faults.areMildSince(writtenMs) && faults.anySince(world.nowMs - 3 * leaseMs)) return;
  const last = faults.since(writtenMs).at(-1);
  let why = "anna didn't renew its lease in time";
  if (last?.kind === 'paused')
    why = 'anna was held up, and then it neither renewed its lease nor called lose()';
  else if (last) why = "A renewal was held up, and anna didn't try again soon enough";
  const wrote = `It last wrote the lock at ${writtenMs} ms, and a lease lasts ${leaseMs} ms`;
  hangs(world, 'anna', `${why}. ${wrote}.${earlier}`);
}

/** If the lock is no longer hers, she calls `lose()` within a lease of the first 412. */
function noticesTakeover({ world, past, faults }: Observed, held: TraceEvent): void {
  const { trace, nowMs } = world;
  if (faults.anySince(nowMs - leaseMs)) return;
  const since = Math.max(held.index, past["anna's"]?.index ?? 0);
  const refused = trace
    .all('deliver')
    .find(({ index, message }) => index > since && (message as Message).type === '412');
  if (!refused || nowMs - refused.at < leaseMs) return;
  // After a failed request, the class may have thrown this answer away.
  if (faults.since(refused.at - leaseMs).some(({ kind }) => kind === 'failed')) return;
  const said = `The store said 412 to anna${when(refused)}, because another worker had taken over`;
  unexpected(`${said}. But anna never called lose().`, trace, refused);
}

/** When her work is done, she frees the lock. */
function givesUp(run: Observed, { note: done, underWay }: Done): void {
  if (run.world.nowMs - done.at < answerMs) return;
  if (hasCrossedRenewal(run.world, run.past['lock']!)) return;
  if (underWay) return givesUpDuring(run, underWay, done);
  const { request } = run.anna;
  // An earlier fault is no excuse if she knew that the lease was hers, and didn't even try.
  const neverTried =
    request?.isConfirmed && done.at - request.sent.at < FRESH_MS && request.sent.index < done.index;
  if (!neverTried && run.faults.anySince(done.at - leaseMs)) return;
  if (run.limits.counts('givesUp')) failMissingLease(run.world, 'the next worker', run.past);
}

/** A request under way is no excuse if it changed nothing: the ETag that she knew would have freed the lock. */
function givesUpDuring(run: Observed, underWay: TraceEvent, done: TraceEvent): void {
  const { knownPut, request } = run.anna;
  if (!knownPut || done.at - knownPut.at >= FRESH_MS) return;
  const hasTried = request?.sent !== underWay;
  if ((hasTried && run.faults.anySince(done.at)) || !run.limits.counts('givesUp')) return;
  const did = hasTried
    ? "didn't give up the lease with the ETag of its last write"
    : 'never tried to give up the lease';
  hangs(
    run.world,
    'anna',
    `anna finished its work${when(done)}, and ${did}. Its request${when(underWay)} had no answer yet, but it didn't change the lock. So the next worker has to wait until the lease runs out.`,
  );
}

/** For this long after a confirmed PUT, she has no reason to doubt that the lease is hers. */
const FRESH_MS = leaseMs / 2;
