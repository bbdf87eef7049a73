// Parts of the sentences about a node's operation.
import { type ClientOperation, when } from '#harness';
import { did } from '../../shared/client-operations.ts';
import { operationTimeoutMs } from '../cap-lab.ts';
import type { NodeOperation } from './cluster.ts';

/** `n1 answered a read in mode quorum`, and whether it did so only when it should have given up. */
export function answeredInWords({ by, op, mode, at = 0, end }: NodeOperation): string {
  const isLate = (end?.at ?? at) - at >= operationTimeoutMs;
  return `${by} answered a ${op} in mode ${mode}${isLate ? ' when its time was up,' : ''}`;
}

/** Why a node refused a request at this time. */
export function stillBusyInWords(last: ClientOperation, at: number): string {
  const { by, op, end } = last;
  if (end === undefined) {
    return `${by} was still busy at ${at} ms with an old operation: ${did(last)}. It should have given up after ${operationTimeoutMs} ms.`;
  }
  const ended = end.how === 'responded' ? 'answered' : 'gave up';
  return `${by} ${ended} its ${op}${when(end)}, but stayed busy. So it refused the next operation at ${at} ms.`;
}
