// How a row about workers ends: a worker that can take the lease has to get it in time, and the cells have to be true.
// The state has the last write to the lock under `lock`, and the last one that made anna its holder under `anna's`.
import { ANY, fails, hangs, type PlayedRow, type ProcessId, unexpected } from '#harness';
import { when } from '../../shared/wording.ts';
import { leaseMs, type Message } from '../lease-fencing.ts';
import { WORKERS } from './cluster.ts';
import { isAtWork, lastLease, type LeaseRun } from './context.ts';
import { failReusedToken } from './invariants.ts';
import { failMissingLease } from './missing-lease.ts';
import { passTime, roundTripMs } from './network.ts';
import { tokenIn } from './state.ts';

/**
 * Lets `ms` pass, waits until a worker that can take the lease has it, and checks the row's cells. So a cell doesn't
 * depend on when an attempt looks at the lock. The lesson allows less time if the lease `isFree` than for a takeover.
 */
export function expectHolder(
  run: LeaseRun,
  { answers }: PlayedRow,
  ms: number,
  isFree = false,
): void {
  const { context } = run;
  const beganMs = run.nowMs;
  const isFaultPlanned = context.nextPut !== undefined;
  passTime(run, ms);
  // The workers that have a task, aren't paused, and whose PUTs arrive.
  const contenders = WORKERS.filter(
    (id) => context.wanting.has(id) && !context.paused.has(id) && !context.stuck.has(id),
  );
  const lock = () => run.history.state['lock'];
  const holder = () => WORKERS.find((id) => lock()?.worker === id && isAtWork(run, id));
  const sinceMs = Math.max(
    lock()?.at ?? 0,
    ...contenders.map((id) => context.ableSinceMs.get(id) ?? 0),
  );
  // Taking a free lease may last half a lease, and a takeover three leases. A PUT that's planned to fail extends both.
  const dueMs = isFree
    ? beganMs + (isFaultPlanned ? leaseMs : leaseMs / 2)
    : Math.max(sinceMs, context.lastFaultMs) + (isFaultPlanned ? 4 : 3) * leaseMs;
  while (contenders.length > 0 && !contenders.includes(holder() ?? '')) {
    if (context.limits.isMissed(isFree ? 'takesFreeLease' : 'takesOver', run.nowMs - dueMs)) {
      const late = contenders.find((id) => id === lock()?.worker) ?? contenders[0];
      failMissingLease(run, late as ProcessId, run.history.state);
    }
    passTime(run, roundTripMs(run));
  }
  const holderNow = holder();
  // `believing` has the workers that may think that they hold the lease. By now, the contenders know whether they do.
  for (const id of contenders) context.believing.delete(id);
  if (holderNow !== undefined) context.believing.add(holderNow);
  for (const [column, cell] of answers) {
    if (cell === ANY) continue;
    if (column === 'lease') checkLeaseCell(run, cell, holderNow);
    if (WORKERS.includes(column)) checkWorkerCell(run, column, cell);
  }
  if (holderNow !== undefined) checkToken(run, holderNow, beganMs);
}

/** The holder's token has to be new for its task. And unless there was a fault, it hasn't lost a lease since `beganMs`. */
function checkToken(run: LeaseRun, id: ProcessId, beganMs: number): void {
  const { trace, context } = run;
  const lease = lastLease(run, id);
  if (lease && lease.token <= (context.spentTokens.get(id) ?? 0))
    failReusedToken(trace, lease.note, lease.token);
  const calmMs = Math.max(beganMs, context.lastFaultMs + leaseMs);
  const dropped = trace
    .all('note')
    .find((each) => each.process === id && each.at > calmMs && each.text.startsWith('lost'));
  if (dropped === undefined) return;
  const although = 'although no request had been lost or held up';
  unexpected(`${id} lost its lease${when(dropped)}, ${although}.`, trace, dropped);
}

/** The game's column `lease` names the worker that has the lock and is at work. */
function checkLeaseCell(run: LeaseRun, drawn: string, holder: ProcessId | undefined): void {
  if ((holder ?? 'nobody') === drawn) return;
  const theirs = run.history.state[`${drawn}'s`];
  const last = theirs ? ` ${drawn} last wrote the lock${when(theirs)}.` : '';
  if (holder === undefined) fails(run, drawn, `No worker is at work with the lease.${last}`);
  const since = when(lastLease(run, holder)?.note ?? {});
  fails(run, holder, `${holder} has the lease, which it took${since}.${last}`);
}

/** A worker's own column says that it `waits`, or thinks that it `holds 1`. The same number stands for the same lease. */
function checkWorkerCell(run: LeaseRun, id: ProcessId, drawn: string): void {
  const past = run.history.state;
  if (drawn === 'waits') {
    if (past['lock']?.worker === id) failMissedRenewal(run, id);
    return;
  }
  const last = run.trace.all('note').findLast(({ process }) => process === id);
  const holder = past['lock']?.worker;
  if (tokenIn(last) === undefined && holder && holder !== id && isAtWork(run, holder))
    hangs(run, id, `${id} doesn't hold the lease, because ${holder} does.`, id);
  const token = tokenIn(last) ?? failMissingLease(run, id, past);
  const before = run.context.tokenOfCell.get(drawn) ?? token;
  if (before !== token) failChangedToken(run, id, before);
  if (drawn !== 'holds') run.context.tokenOfCell.set(drawn, token);
}

/** A worker that should still wait has the lease. No invariant objected, so the holder before it renewed too late. */
function failMissedRenewal(run: LeaseRun, id: ProcessId): never {
  const theirs = Object.values(run.history.state).find(
    (each) => each?.does === 'locks' && each.worker !== id,
  );
  if (theirs === undefined) fails(run, id, `${id} took the lease, which was free.`, id);
  const other = theirs.worker;
  const late = `${other} didn't renew its lease in time. It last wrote it${when(theirs)}`;
  fails(run, other, `${late}, so ${id} could take it. It lasts ${leaseMs} ms.`, id);
}

/** A worker should still have the token from `before`. The sentence is about its first new lease since, which shows why. */
function failChangedToken({ trace }: LeaseRun, id: ProcessId, before: number): never {
  const leases = trace.all('note').filter((each) => each.process === id && tokenIn(each));
  const old = leases.findLastIndex((each) => tokenIn(each) === before);
  const next = (old < 0 ? undefined : leases[old + 1]) ?? leases.at(-1);
  const refused = trace.events
    .slice(leases[old]?.index, next?.index)
    .find(
      (each) =>
        each.kind === 'deliver' && each.process === id && (each.message as Message).type === '412',
    );
  const what = `${id} took a new lease${when(next ?? {})}, with token ${tokenIn(next)}, although it still had one, with token ${before}`;
  const why = refused
    ? `The store refused ${id}'s renewal${when(refused)}, because its ETag was out of date. Then `
    : '';
  unexpected(`${why}${what}.`, trace, refused, next);
}
