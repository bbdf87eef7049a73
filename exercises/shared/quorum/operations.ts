// What holds for reads and writes alike: an operation only uses its own replicas, and ends once and in time.
import {
  type ClientOperation,
  list,
  type ProcessId,
  stuck,
  type Trace,
  type TraceEvent,
} from '#harness';
import { when } from '../wording.ts';
import { came, did, named, operations, overdue } from '../client-operations.ts';
import { type ClientInvariant, lastOperation } from './past.ts';
import { remarkOnWaits } from './progress.ts';
import type { Quorum, QuorumOf } from './quorum.ts';

/** An operation ends once. */
export const once: ClientInvariant = (action, past) => {
  const last = lastOperation(past, action.by);
  if (action.does !== 'ends' || action.how === 'crashed') return undefined;
  if (last !== undefined && last.end === undefined) return undefined;
  const before =
    last === undefined
      ? ' It never called `begin`.'
      : ` ${did(last)}, and that ${came(last)} already.`;
  return [`${action.by} ended an operation${when(action)}, but none was under way.${before}`];
};

/** A client only asks the replicas of a value, and only sends new values to those. */
export const asks =
  (quorumOf: QuorumOf): ClientInvariant =>
  (action, past) => {
    if (action.does !== 'asks' && action.does !== 'sends') return undefined;
    const own = past.operations.filter(({ by }) => by === action.by);
    const last = own.at(-1);
    if (last === undefined || own.some((each) => quorumOf(each).replicas.includes(action.peer)))
      return undefined;
    const { replicas } = quorumOf(last);
    const what = action.does === 'asks' ? 'asked' : 'sent a value to';
    return [
      `${action.by} ${what} ${action.peer}, but only ${list(replicas)} keep ${last.key ?? 'it'}.`,
      last,
    ];
  };

/**
 * Checks that every operation ends in time, and that it succeeds if enough replicas stayed up.
 *
 * @throws Broken
 */
export function checkEnds<More>(
  trace: Trace,
  quorumOf: (operation: ClientOperation & More) => Quorum,
  patienceMs = Infinity,
): void {
  const down = new Set(trace.all('crash').map(({ process }) => process));
  for (const one of operations<More>(trace)) {
    const marks = [one, one.end].map((action) => trace.events[action?.index ?? -1]);
    if (one.end === undefined || Math.round((one.end.at ?? 0) - (one.at ?? 0)) > patienceMs) {
      stuck(overdue(one, trace, patienceMs), trace, ...marks);
    }
    const { replicas, R, W } = quorumOf(one);
    const up = replicas.filter((id) => !down.has(id));
    const needed = one.op === 'read' ? R : Math.max(R, W);
    if (one.end.how === 'responded' || up.length < needed) continue;
    const ignored = up.flatMap((id) => unansweredRequest(trace, id, one) ?? []);
    const enough = `${list(up)} stayed up. ${needed} of ${replicas.length} replicas are enough`;
    const why =
      ignored.length > 0
        ? `${list(ignored.map(({ process }) => process))} never replied to ${named(one)}, so it was given up.`
        : `${named(one)} was given up, although ${enough}.${remarkOnWaits(one, trace, patienceMs)}`;
    stuck(why, trace, marks[0], ...ignored, marks[1]);
  }
}

/** The last message of an operation that reached a replica, if the client got no reply to it. */
function unansweredRequest(trace: Trace, id: ProcessId, { by, index = 0, end }: ClientOperation) {
  const isDuring = (each: TraceEvent) => each.index > index && each.index < (end?.index ?? 0);
  const asked = trace
    .all('deliver')
    .findLast((each) => each.process === id && each.from === by && isDuring(each));
  const isReply = (each: TraceEvent & { readonly to: ProcessId }) =>
    each.process === id && each.to === by && each.index > (asked?.index ?? 0);
  return trace.all('send').some(isReply) ? undefined : asked;
}
