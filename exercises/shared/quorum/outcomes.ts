// How each operation of a finished run has ended, for a test file that states its own liveness property.
import { stuck, type Trace } from '#harness';
import { came, named, operations } from '../client-operations.ts';
import { checkEnds } from './operations.ts';
import type { QuorumOf } from './quorum.ts';

export interface OperationOutcome {
  readonly op: 'read' | 'write';
  /** Infinity if the operation never ended. */
  readonly tookMs: number;
  readonly hasSucceeded: boolean;
  /** The number of its replicas, and how many of them a read and a write wait for. */
  readonly N: number;
  readonly R: number;
  readonly W: number;
  /** The number of its replicas that never crashed. */
  readonly stayedUp: number;
}

/**
 * Checks that each operation of a run has an outcome that `isFine` accepts. `patienceMs` only serves the sentence.
 *
 * @throws Broken
 */
export function checkOutcomes(
  trace: Trace,
  quorumOf: QuorumOf,
  patienceMs: number,
  isFine: (outcome: OperationOutcome) => boolean | string,
): void {
  const down = new Set(trace.all('crash').map(({ process }) => process));
  for (const one of operations(trace)) {
    const { op, at = 0, end } = one;
    const { replicas, R, W } = quorumOf(one);
    const tookMs = end === undefined ? Infinity : Math.round((end.at ?? 0) - at);
    const stayedUp = replicas.filter((id) => !down.has(id)).length;
    const hasSucceeded = end?.how === 'responded';
    const result = isFine({ op, tookMs, hasSucceeded, N: replicas.length, R, W, stayedUp });
    if (result === true) continue;
    // This throws a sentence that names the cause, unless `isFine` asks for more than the lesson does.
    if (!result) checkEnds(trace, quorumOf, patienceMs);
    const plain = `${named(one)} ${came(one)}, with ${stayedUp} of ${replicas.length} replicas up.`;
    stuck(result || plain, trace, ...[one, end].map((each) => trace.events[each?.index ?? -1]));
  }
}
