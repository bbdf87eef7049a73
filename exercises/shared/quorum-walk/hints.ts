// Sentences that the monitor of a walk adds to a violation, to point to its likely cause. Each is empty if it doesn't apply.
import { list, type Trace, type TraceEvent } from '#harness';
import { isAbove, withVersion } from '../versions.ts';
import type { Shown, TracedMessage, TrackedOperation } from './observations.ts';

/** All operations of the client, oldest first. */
type Operations = readonly TrackedOperation[];

/** With more operations than this, their number says more than their names. */
const MAX_NAMED = 6;

/** Why an operation may have ended, at `event`, while too few replicas had its value. */
export function spreadHint(
  all: Operations,
  operation: TrackedOperation,
  copy: Shown,
  event: TraceEvent,
  trace: Trace,
): string {
  const { by, heard, stores } = operation;
  const sent = stores.at(-1)?.message;
  const replies = list([...heard].map(([id, its]) => `${id} had ${withVersion(its)}`));
  const isAlike = [...heard.values()].every(
    ({ value, version }) => value === copy.value && version.counter > 0,
  );
  const versions = [...heard.values()].map(({ version }) => version);
  const isTie =
    versions.every(({ counter }) => counter === copy.version.counter) &&
    versions.some(({ writer }) => writer !== copy.version.writer);
  const tie = isTie ? ' Equal counters can come from different writers.' : '';
  const alike = isAlike ? ' Equal values can come from different writes.' : '';
  const skipped =
    sent === undefined
      ? ` ${by} didn't send it out, although ${replies}.${alike}${tie}${previousOperationHint(all, operation)}`
      : '';
  const other =
    sent && isAbove(copy.version, sent.version)
      ? ` ${by} had sent out ${withVersion(sent)} instead.`
      : '';
  const hasty =
    stores[0]?.cause === event.cause ? ` ${by} sent it out, but didn't wait for replies.` : '';
  return (
    mixedUpAckHint(operation, copy, event, trace) ||
    skipped ||
    other ||
    hasty ||
    leftOverHint(all, operation, 'W')
  );
}

/** The reply that caused this event, if it's for an older value that had the same request number. */
function mixedUpAckHint(
  { by, stores }: TrackedOperation,
  copy: Shown,
  { cause = 0 }: TraceEvent,
  trace: Trace,
): string {
  const reply = trace.at(cause) as TracedMessage;
  if (reply.kind !== 'deliver' || reply.message.type !== 'stored') return '';
  const own = stores.filter(({ message }) => message.request === reply.message.request);
  const older = own.find(({ message }) => isAbove(copy.version, message.version));
  if (!older || own.every(({ message }) => isAbove(copy.version, message.version))) return '';
  return ` ${by} had also sent out ${withVersion(older.message)} with this operation's request number.`;
}

/** Something from an earlier operation that the client may still go by. */
export function leftOverHint(
  all: Operations,
  operation: TrackedOperation,
  size: 'R' | 'W',
): string {
  // An operation that never finished is the likelier cause, and two leads would confuse.
  if (all[all.indexOf(operation) - 1]?.end?.how !== 'responded')
    return previousOperationHint(all, operation);
  const other = all.find(({ task }) => task.quorum[size] < operation.task.quorum[size]);
  const smaller = other ? ` An earlier operation had ${size} = ${other.task.quorum[size]}.` : '';
  return `${previousOperationHint(all, operation)}${smaller}`;
}

/** How far the operation before this one had got. */
function previousOperationHint(all: Operations, operation: TrackedOperation): string {
  const before = all[all.indexOf(operation) - 1];
  if (before === undefined) return '';
  const sent = before.stores[0]
    ? `sent out ${withVersion(before.stores[0].message)}`
    : `heard from ${list([...before.heard.keys()])}`;
  return ` The ${before.op} before it had ${sent}${before.end?.how === 'responded' ? '' : ', and never finished'}.`;
}

/** What the client did between the first use of a version and its current operation. */
export function inBetweenHint(all: Operations, { event }: Shown): string {
  const operations = all.slice(0, -1).filter(({ index }) => index > (event?.index ?? Infinity));
  const names = operations.map(({ op, task: { key } }) => (key ? `a ${op} of ${key}` : `a ${op}`));
  if (names.length === 0) return '';
  const keys = new Set(operations.map(({ task }) => task.key)).size;
  const many = `${names.length} operations${keys > 1 ? ` on ${keys} keys` : ''}`;
  return `In between came ${names.length > MAX_NAMED ? many : list([...new Set(names)])}. `;
}
