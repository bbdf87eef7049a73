import type { ProcessId } from '#harness';
import type { Links } from '../../../harness/engine/simulator/trace.ts';

/** The links from a server to some others and back, for `cut` and `heal`. */
export function linksBetween(id: ProcessId, others: readonly ProcessId[]): Links {
  return others.flatMap((other) => [[id, other] as const, [other, id] as const]);
}
