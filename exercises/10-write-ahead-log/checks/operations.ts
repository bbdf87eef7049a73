// What the verbs of the examples and of the game do to the store: send it a request, wait for its flush, and crash it.
import { diskAt, fails, GRACE_MS, hangs, type ProcessId, says } from '#harness';
import { findDeferredWork } from '../../shared/deferred-work.ts';
import type { Message } from '../write-ahead-log.ts';
import { recoveredIn } from './actions.ts';
import type { LogRun } from './cluster.ts';
import { MANY, named } from './visible.ts';

export const LATENCY_MS = 10;
/** Longer than the store waits before it flushes. */
export const FLUSHED_MS = 70;

/**
 * The requests that are on their way reach the store, and it handles them. Its flush may still be due. Nothing interrupts
 * this wait, because only the given store can set a timer, and the model checker lets its requests overlap.
 */
export function deliverRequests(run: LogRun): void {
  const isIdle = () => findDeferredWork(run, 'db', ['flush']) === undefined;
  run.runFor(LATENCY_MS);
  if (!isIdle()) run.until(isIdle, GRACE_MS, 'db');
}

/** A client's request reaches the store. */
export function send(run: LogRun, client: ProcessId, request: Message): void {
  says(run, client, 'db', request);
  deliverRequests(run);
  run.settle();
}

/** Sends a request whose answer doesn't wait for the next flush, and returns that answer. */
export function ask(run: LogRun, client: ProcessId, request: Message): Message | undefined {
  const { length } = run.trace;
  says(run, client, 'db', request);
  deliverRequests(run);
  run.runFor(LATENCY_MS).settle();
  return run.trace.events
    .slice(length)
    .flatMap((event) =>
      event.kind === 'deliver' && event.to === client ? [event.message as Message] : [],
    )
    .findLast(({ type }) => type !== 'saved');
}

/**
 * Waits for the store's flush. By then, it has to have confirmed every write, unless it has stopped at a hole in its log.
 */
export function waitForFlush(run: LogRun): void {
  const { log, hasHole } = run.runFor(FLUSHED_MS).history.state;
  // An entry has `told` once a client has heard of it, or the store has recovered it.
  const unconfirmed = log.find(({ told }) => !told);
  const waiting = log.filter(({ told }) => !told).length;
  if (unconfirmed === undefined || hasHole) return;
  const more = waiting > MANY ? ` ${waiting} of ${log.length} entries are still waiting.` : '';
  hangs(
    run,
    'db',
    `db called flush(), but ${unconfirmed.client} never heard that ${named(unconfirmed.text)} was saved.${more} After a flush, all entries have to be in \`entries\`, the old ones first.`,
  );
}

/**
 * Crashes the store unless it's down already, and restarts it. Returns the entries that it recovers, or null if it
 * reports damage and stops.
 */
export function crashAndRecover(run: LogRun): readonly string[] | null {
  const { trace } = run;
  const { length } = trace;
  if (run.isUp('db')) run.crash('db');
  run.restart('db').settle();
  // The store makes one note before its recovery, and one with the result.
  const notes = trace.events.slice(length).filter((event) => event.kind === 'note');
  const recovered = notes.map(recoveredIn).at(-1);
  if (recovered !== null) return recovered ?? [];
  const [fileBefore = '', fileAfter = ''] = notes
    .slice(-2)
    .map((note) => `${diskAt(trace, note)['log']}`);
  if (fileAfter.startsWith(fileBefore)) return null;
  fails(
    run,
    'db',
    'db reported damage, but it had cut off the end of its log before that. Leave the file as it is.',
  );
}
