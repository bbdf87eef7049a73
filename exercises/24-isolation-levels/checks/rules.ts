// What the tests demand: no anomaly that the level forbids, no abort without a rival, and current reads at read committed.
import {
  type Anomaly,
  breaksRule,
  declareRules,
  failsWithAnomaly,
  isolated,
  show,
  type Trace,
  type TraceEvent,
} from '#harness';
import type { Level, Message } from '../isolation-levels.ts';
import { listText } from './formatter.ts';
import { type ClientTransaction, conflicts, messagesOf, transactionsIn } from './history.ts';

declareRules({ rules: ['answers', 'lists', 'own appends', 'newest version', 'needless abort'] });

/** Returns an invariant that judges each reply of the database in turn, and throws for the first that's wrong. */
export function keepsTo(level: Level) {
  return ({ trace }: { readonly trace: Trace }): true => {
    const messages = messagesOf(trace);
    const sends = trace.all('send');
    for (const [at, request] of messages.entries()) {
      if (!('level' in request)) continue;
      const reply = messages[at + 1];
      if (reply?.sentTo !== request.sentBy || reply.nth !== request.nth)
        breaksRule(
          'answers',
          `db didn't answer ${request.sentBy}'s ${request.type}. No request may wait.`,
          trace,
          sends[at],
        );
      if (request.type === 'append') continue;
      const history = transactionsIn(messages.slice(0, at + 2));
      const run = {
        trace,
        history,
        sends: sends.slice(0, at + 2),
        transaction: history.findLast(({ client }) => client === request.sentBy)!,
      };
      if (request.type === 'read') checkRead(run);
      else checkIsolation(run, level);
      if (reply.type === 'aborted') checkReadsOfAborted(run, level);
      if (request.type === 'commit') checkAbort(run);
    }
    return true;
  };
}

/** A run up to one reply of the database. That reply is the last of `sends`, and belongs to `transaction`. */
interface RunSoFar {
  readonly trace: Trace;
  readonly history: readonly ClientTransaction[];
  readonly sends: readonly Extract<TraceEvent, { kind: 'send' }>[];
  readonly transaction: ClientTransaction;
}

/** With one server, a transaction also has to see all that had committed before it began, at every level. */
function checkIsolation(run: RunSoFar, level: Level): void {
  const result = isolated(run.history, level, { realTime: true });
  if (result.verdict === 'no') failsWithAnomaly(result, run.trace, ...evidenceOf(result, run));
}

/**
 * The checker ignores what an aborted transaction has read, but its client may have acted on that. So it's judged once
 * more, as if it had only read and then committed. It takes no part in a serial order, so a snapshot is all it's promised.
 */
function checkReadsOfAborted(run: RunSoFar, level: Level): void {
  const { transaction: aborted } = run;
  const own = aborted.steps.flatMap((step) => (step.type === 'append' ? step.item : []));
  const steps = aborted.steps.flatMap((step) =>
    step.type === 'read'
      ? { ...step, items: step.items.filter((item) => !own.includes(item)) }
      : [],
  );
  const reader = { ...aborted, steps, outcome: 'committed' as const };
  const history = run.history.map((each) => (each === aborted ? reader : each));
  checkIsolation({ ...run, history }, level === 'serializable' ? 'snapshot isolation' : level);
}

/** The replies that show an anomaly. The last of them is the one that the database shouldn't have given. */
function evidenceOf(
  { transactions, cycle }: Anomaly,
  { trace, history, sends }: RunSoFar,
): readonly TraceEvent[] {
  const involved = history.filter(({ name }) => transactions.includes(name));
  const replies = sends.filter(({ to }, at) =>
    involved.some(
      ({ client, beganAt, endedAt = at }) => client === to && beganAt <= at && at <= endedAt,
    ),
  );
  const reads = replies.filter(({ message }) => {
    const reply = message as Message;
    return (
      reply.type === 'list' && (cycle.length === 0 || cycle.some(({ key }) => key === reply.key))
    );
  });
  // If each read is right for some moment, it's the last commit that should have been refused.
  const isCommitWrong =
    cycle.length > 0 && cycle.every(({ kind }) => kind === 'rw' || kind === 'ww');
  const wrong = (isCommitWrong ? replies : reads).at(-1);
  if (wrong === undefined) return [];
  const endings = replies.filter(({ message }) => ENDINGS.has((message as Message).type));
  const earlier = [...reads, ...endings].filter(({ index }) => index < wrong.index);
  const arrivals = trace
    .all('deliver')
    .filter(({ cause }) => earlier.some(({ index }) => index === cause));
  return [...arrivals, wrong];
}

const ENDINGS = new Set(['committed', 'aborted']);

/** Judges the read that a client has just made. */
function checkRead({ trace, history, sends, transaction: reader }: RunSoFar): void {
  const read = reader.steps.at(-1)!;
  if (read.type !== 'read') return;
  const { key, items } = read;
  const reply = sends.at(-1);
  if (!Array.isArray(items) || items.some((item) => typeof item !== 'string'))
    breaksRule(
      'lists',
      `${reader.name} read ${key}, and got ${show(items)}. A read returns the items as a list of strings, which is [] for a new key.`,
      trace,
      reply,
    );
  const own = reader.steps.flatMap((step) =>
    step.type === 'append' && step.key === key ? step.item : [],
  );
  if (own.length > 0 && String(items.slice(-own.length)) !== String(own))
    breaksRule(
      'own appends',
      `${reader.name} read ${key} as ${listText(items)}, but that list has to end in the transaction's own appends, ${listText(own)}.`,
      trace,
      reply,
    );
  if (reader.level !== 'read committed') return;
  for (const writer of history.filter(({ outcome }) => outcome === 'committed'))
    for (const step of writer.steps)
      if (step.type === 'append' && step.key === key && !items.includes(step.item))
        breaksRule(
          'newest version',
          `${reader.name} read ${key} as ${listText(items)}, although ${writer.name} had appended ${step.item} and committed. At read committed, a read shows all that has been committed so far.`,
          trace,
          sends[writer.endedAt!],
          reply,
        );
}

/** Judges the answer to a client's commit. A database that aborts everything has no anomalies, so an abort needs a rival. */
function checkAbort({ trace, history, sends, transaction: refused }: RunSoFar): void {
  if (refused.outcome !== 'aborted') return;
  const isRival = (other: ClientTransaction) =>
    other.outcome !== 'aborted' &&
    (other.endedAt ?? Infinity) > refused.beganAt &&
    conflicts(refused, other, refused.level);
  if (history.some(isRival)) return;
  const sentence = `db aborted ${refused.name} without need. ${NO_RIVAL[refused.level]}`;
  breaksRule('needless abort', sentence, trace, sends.at(-1));
}

const NO_RIVAL: Record<Level, string> = {
  'read committed': 'At read committed, every transaction may commit.',
  'snapshot isolation':
    'At snapshot isolation, it takes an overlapping transaction that appends to one of the same keys, and there was none.',
  serializable:
    'It takes an overlapping transaction that uses one of the same keys, where at least one of the two appends, and there was none.',
};
