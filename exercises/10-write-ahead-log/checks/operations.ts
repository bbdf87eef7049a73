// What the verbs of the examples and of the game do to the store: send it a request, wait for its flush, and crash it.
import { diskAt, fails, hangs, type ProcessId, says } from '#harness';
import type { Message } from '../write-ahead-log.ts';
import { recoveredIn } from './actions.ts';
import type { LogRun } from './cluster.ts';
import { MANY, named } from './visible.ts';

export const LATENCY_MS = 10;
/** Longer than the store waits before it flushes. */
export const FLUSHED_MS = 70;

/** A client's request reaches the store. */
export function send(run: LogRun, client: ProcessId, request: Message): void {
  says(run, client, 'db', request);
  run.runFor(LATENCY_MS).settle();
}

/** Sends a request that the store answers at once, and returns the last message that the client got in that round trip. */
export function ask(run: LogRun, client: ProcessId, request: Message): Message | undefined {
  const { length } = run.trace;
  says(run, client, 'db', request);
  run.runFor(2 * LATENCY_MS).settle();
  const reply = run.trace.events
    .slice(length)
    .findLast((event) => event.kind === 'deliver' && event.process === client);
  return reply?.kind === 'deliver' ? (reply.message as Message) : undefined;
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
