// Parts of the sentences about an operation that ended without a quorum.
import { type ClientOperation, list, type ProcessId, type Trace } from '#harness';
import type { Ending } from '../../../harness/teaching/scripted/client-notes.ts';
import type { Copy } from './past.ts';

/** `but only r1 had replied to it. It needs 2 different replicas.` */
export function tooFew(names: readonly ProcessId[], did: string, needed: number): string {
  const only = names.length === 0 ? 'nobody' : `only ${list(names)}`;
  const replicas = needed === 1 ? '1 replica' : `${needed} different replicas`;
  return `but ${only} had ${did}. It needs ${replicas}.`;
}

/** The sentence for a node that waits, although its operation needs no other node. */
export function unansweredLocally(node: ProcessId, op: 'read' | 'write'): string {
  return `${node} didn't answer a local ${op} at once. Its own copy is all that it needs.`;
}

/** One more sentence, if a reply to another operation has ended this one. */
export function oldReplyHint(
  { request }: ClientOperation,
  { index = 0 }: Ending,
  trace?: Trace,
): string {
  const reply = trace?.events[trace.at(index).cause ?? -1];
  if (reply?.kind !== 'deliver' || (reply.message as Copy).request === request) return '';
  return ` ${reply.from}'s last reply was for an earlier operation.`;
}
