// Safety. Each invariant gets a fact, and returns a sentence if it objects.
// The state has the last write to the `lock`, the last one that made anna its holder (`anna's`), and the highest tokens
// that the ledger was `shown` and has `served`. A write's `worker` is the holder, which is empty for a free lock.
import { declareRules, type Trace, type TraceEvent, violates } from '#harness';
import { when } from '../../shared/wording.ts';
import { leaseMs } from '../lease-fencing.ts';
import { type LeaseRule, ledgerActionIn, lockWriteIn, tokenIn } from './state.ts';
import { staleWrite, watchedHint } from './wording.ts';

/** Invariant: a write to the lock renews or frees the writer's own lease, or has a higher token than all before. */
export const tokensOnlyGrow: LeaseRule = (fact, { state: past }, _next, trace) => {
  const write = lockWriteIn(fact);
  const { lock, newest } = past;
  // Token 0 stands for a deleted lock. That shows in the next lease.
  if (!write || write.token === 0 || !lock || !newest) return undefined;
  const renews = write.worker === lock.worker && write.token === lock.token;
  const isFine =
    write.worker === ''
      ? write.by === lock.worker || write.by === '' || lock.worker === ''
      : renews || write.token > newest.token;
  return isFine ? undefined : staleWrite(write, past, trace);
};

/** A worker only takes over when the lock hasn't changed for a whole lease. The model checker has no time, and skips this. */
const hasRunOut: LeaseRule = (fact, { state: { lock } }, _next, trace) => {
  const write = lockWriteIn(fact);
  if (write === undefined || lock?.at === undefined) return undefined;
  const { by, worker, token, at } = write;
  const isTakeover = worker !== '' && lock.worker !== '' && lock.worker !== worker;
  if (!isTakeover || token <= lock.token || at - lock.at >= leaseMs) return undefined;
  const took = `${by} took the lease${when({ at })}`;
  if (lock.isSame === true) {
    const same = `${lock.worker} renewed its lease${when(lock)}, but it wrote the same as before`;
    return [`${same}. So the ETag didn't change, and ${took}.`, lock];
  }
  const why = watchedHint(trace, by, lock, at);
  const last = `${lock.worker} had written the lock${when(lock)}`;
  return [`${took}, although ${last}, and a lease lasts ${leaseMs} ms.${why}`, lock];
};

/** A worker thinks that it has a lease only if the store gave it one. */
const hasLease: LeaseRule = (fact, { state }) => {
  const token = fact.type === 'note' ? tokenIn(fact) : undefined;
  if (token === undefined || state[`${fact.by}'s`]?.token === token) return undefined;
  return [
    `${fact.by} thinks that it has the lease with token ${token}${when(fact)}, but the store never wrote that.`,
  ];
};

/** Fencing: the ledger never goes back to a lower token, and serves only one worker with each. */
const isFenced: LeaseRule = (fact, { state: { served } }) => {
  const action = ledgerActionIn(fact);
  if (action?.does !== 'serves' || served === undefined || action.token > served.token)
    return undefined;
  const { worker, token, at } = action;
  if (token === served.token && worker === served.worker) return undefined;
  const did = `let ${worker} ${fact.type === 'written' ? 'write' : 'read'} with token ${token}`;
  const isSame = token === served.token;
  const had = `${served.worker} had shown it ${isSame ? 'the same one' : `token ${served.token}`}`;
  return [`The ledger ${did}${when({ at })}, although ${had}${when(served)}.`, served];
};

/** The ledger doesn't refuse the highest token that it has seen. */
const servesNewest: LeaseRule = (fact, { state: { shown } }) => {
  if (fact.type !== 'refused' || fact.token !== shown?.token || fact.peer !== shown.worker)
    return undefined;
  return [
    `The ledger refused ${fact.peer}${when(fact)}, although its token ${fact.token} is the newest.`,
    shown,
  ];
};

/** The invariants, by the names under which guarantees ask for them. */
export const supporting = {
  patience: hasRunOut,
  holders: hasLease,
  ledger: isFenced,
  refusals: servesNewest,
};

/** The invariants that hold whatever the clocks do. */
export const WITHOUT_TIME = ['tokens', 'holders', 'ledger', 'refusals'] as const;

declareRules({ invariants: ['reuse'] });

/** Ends a check, because a worker has noted that it holds a token from an earlier task. @throws Broken always */
export function failReusedToken(trace: Trace, note: TraceEvent, token: number): never {
  const again = `${note.process} began new work with token ${token}, which it had used before`;
  violates('reuse', `${again}. Its old writes may still be on their way.`, trace, note);
}
