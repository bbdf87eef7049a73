// What the rows about workers mean, in the examples and in the game. Workers compete for a lease, which is a lock in
// the store, and write to the ledger when they finish. ledger-verbs.ts has the rows about the ledger alone.
// The run's context has the workers that have a task (`wanting`), that think they hold the lease (`believing`), and whose
// PUTs are held back (`stuck`). `expectHolder` lets so many ms pass, waits for a holder, and checks the cells.
import {
  ANY,
  fails,
  impossible,
  type PlayedRow,
  type ProcessId,
  restarts,
  verbsFor,
} from '#harness';
import { answerMs, leaseMs } from '../lease-fencing.ts';
import { FOREVER_MS, HOUR_MS, WORKERS, works } from './cluster.ts';
import { isAtWork, lastLease, type LeaseRun } from './context.ts';
import { awaitDeferredWork, hasCrossedRenewal } from './deferred-work.ts';
import { expectHolder } from './expectations.ts';
import { ledgerSaid, PAST_TENSE } from './ledger-verbs.ts';
import { failMissingLease } from './missing-lease.ts';
import { passTime, roundTripMs, waitUntilBetweenRenewals } from './network.ts';
import { hadLease } from './store.ts';

const verb = verbsFor<LeaseRun>({ who: WORKERS });

const WORKER_CELLS = ['holds[ {number}]', 'waits'];
/** An example has a column for what each worker thinks. The game has one column for who has the lease. */
const HOLDER_COLUMNS = {
  in: { anna: WORKER_CELLS, ben: WORKER_CELLS, cara: WORKER_CELLS, lease: [...WORKERS, 'nobody'] },
};

export const verbs = [
  verb('{who} works', HOLDER_COLUMNS, (run, row) => beginTask(run, row, [row.who])),
  verb('everybody works', HOLDER_COLUMNS, (run, row) => beginTask(run, row, WORKERS)),
  verb(
    '{who} finishes',
    { in: { ...HOLDER_COLUMNS.in, ledger: ['agrees', 'refuses'] } },
    finishTask,
  ),
  verb('{count:number} leases later', HOLDER_COLUMNS, (run, row) =>
    expectHolder(run, row, row.count * leaseMs),
  ),

  verb('{who} pauses', HOLDER_COLUMNS, (run, row) => {
    const { paused, wanting } = run.context;
    if (paused.has(row.who)) impossible(`${row.who} has to wake up first`);
    if (!wanting.has(row.who)) impossible(`${row.who} has no work to pause`);
    paused.add(row.who);
    run.pause(row.who);
    expectHolder(run, row, roundTripMs(run));
  }),

  verb('{who} wakes up', HOLDER_COLUMNS, (run, row) => {
    if (!run.context.paused.delete(row.who)) impossible(`${row.who} isn't paused`);
    run.resume(row.who);
    endHoldUp(run, row);
  }),

  // The worker forgets its task.
  verb('{who} restarts', HOLDER_COLUMNS, (run, row) => {
    endTask(run, row.who);
    run.context.paused.delete(row.who);
    restarts(run, row.who);
    expectHolder(run, row, roundTripMs(run));
  }),

  verb("{who}'s PUTs get stuck", HOLDER_COLUMNS, (run, row) => {
    if (run.context.stuck.has(row.who)) impossible(`${row.who}'s PUTs are stuck already`);
    run.context.stuck.add(row.who);
    expectHolder(run, row, 0);
  }),

  verb("{who}'s PUTs arrive", HOLDER_COLUMNS, (run, row) => {
    if (!run.context.stuck.delete(row.who)) impossible(`${row.who}'s PUTs aren't stuck`);
    endHoldUp(run, row);
  }),

  verb('next PUT {fault:gets a 409|gets lost|loses its answer}', ({ context }, { fault }) => {
    if (context.nextPut) impossible('no PUT has reached the store since the last row like this');
    context.nextPut = fault;
  }),

  verb('at first {who} is an hour ahead', (run, { who }) => {
    markPrepared(run, who);
    run.stepClock(who, HOUR_MS);
  }),

  // The lease was given up with token 8, so tokens soon get a second digit.
  verb('at first the lock is used', (run) => {
    markPrepared(run, 'store');
    run.call('store', 'has an old lock', hadLease(8));
  }),

  // The protocol's `cluster` has read this row before the run begins.
  verb('the network is fast', () => {}),
];

/** Allows one row `at first …` for each process, and only before any work. */
function markPrepared({ context }: LeaseRun, id: ProcessId): void {
  if (context.ableSinceMs.size > 0) impossible('this has to come before a worker begins');
  if (context.prepared.has(id)) impossible('an earlier row says that already');
  context.prepared.add(id);
}

/** Gives these workers a task, which lasts until a row says that they finish. */
function beginTask(run: LeaseRun, row: PlayedRow, ids: readonly ProcessId[]): void {
  const { context } = run;
  const isFree = ['', row.who].includes(run.history.state['lock']?.worker ?? '');
  for (const id of ids) {
    if (context.paused.has(id)) impossible(`${id} has to wake up first`);
    if (context.wanting.has(id)) impossible(`${id} hasn't finished its work yet`);
    context.wanting.add(id);
    context.ableSinceMs.set(id, run.nowMs);
    run.call(id, 'wants to work', works(FOREVER_MS));
  }
  expectHolder(run, row, roundTripMs(run), isFree && !context.stuck.has(row.who));
}

/** A worker writes its result to the ledger. If the ledger agrees, the task is done, and the worker has to free the lock. */
function finishTask(run: LeaseRun, row: PlayedRow): void {
  const { who, answers } = row;
  const { context } = run;
  if (!context.wanting.has(who)) impossible(`${who} has no work to finish`);
  if (!context.believing.has(who)) {
    const how = `For a stale write, pause ${who} while it has the lease, and let it finish without a row 'wakes up'`;
    impossible(`${who} knows that it has no lease, so it doesn't write. ${how}`);
  }
  // A paused worker writes before the store can tell it that its lease is gone.
  const wasPaused = context.paused.delete(who);
  if (wasPaused) run.resume(who);
  const isHeldUp = wasPaused || context.stuck.has(who);
  const isCalm = context.nextPut === undefined && !isHeldUp;
  if (isCalm) waitUntilBetweenRenewals(run, who);
  const since = run.trace.length;
  const writes = isAtWork(run, who);
  if (writes) run.fire(who, 'work');
  // A worker that was held up may have stopped by itself. That's as good as being refused.
  else if (!isHeldUp) failMissingLease(run, who, run.history.state);
  passTime(run, 2 * roundTripMs(run));
  awaitDeferredWork(run, who, (ms) => passTime(run, ms));
  const past = run.history.state;
  const said = writes ? ledgerSaid(run.trace, who, since) : 'refuses';
  if (![said, ANY].includes(answers.get('ledger') ?? ANY)) {
    const did = writes ? `wrote to the ledger, which ${PAST_TENSE[said]}` : 'had stopped working';
    fails(run, who, `${who} ${did}.`, 'ledger');
  }
  context.believing.delete(who);
  if (said === 'agrees') endTask(run, who);
  if (
    said === 'agrees' &&
    isCalm &&
    past['lock']?.worker === who &&
    !hasCrossedRenewal(run, past['lock']) &&
    context.limits.counts('givesUp')
  )
    failMissingLease(run, 'the next worker', past);
  if (wasPaused) endHoldUp(run, row);
  else expectHolder(run, row, 0);
}

/** Records that a worker's task is over, so that its next task needs a higher token. */
function endTask(run: LeaseRun, id: ProcessId): void {
  const { context } = run;
  context.wanting.delete(id);
  context.believing.delete(id);
  context.spentTokens.set(id, lastLease(run, id)?.token ?? 0);
}

/** The row's worker is no longer paused or stuck. It gets the time for a timeout and a retry, to learn where it stands. */
function endHoldUp(run: LeaseRun, row: PlayedRow): void {
  const { context } = run;
  context.lastFaultMs = run.nowMs;
  if (context.wanting.has(row.who)) context.ableSinceMs.set(row.who, run.nowMs);
  expectHolder(run, row, answerMs + 2 * roundTripMs(run));
}
