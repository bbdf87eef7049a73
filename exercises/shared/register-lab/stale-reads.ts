// Finds the reads that a lab paints red. The linearizability checker only judges a history as a whole.
import type { Operation } from '#harness';

export const valueIn = ({ op, argument, result }: Operation) =>
  op === 'write' ? argument : result;
export const endOf = ({ respondedAt = Infinity }: Operation) => respondedAt;

/**
 * Maps each stale read to a witness: an operation with another value, which began after the read's value was known,
 * and ended before the read began. No two writes may have the same value.
 *
 * For linearizability, any operation can be a witness. Exercise 02 promises less, so there only writes can.
 */
export function findStaleReads(
  history: readonly Operation[],
  witnesses = history,
): ReadonlyMap<Operation, Operation> {
  const stale = new Map<Operation, Operation>();
  for (const read of history.filter((each) => each.op === 'read' && endOf(each) < Infinity)) {
    const agrees = (other: Operation) => valueIn(other) === read.result;
    // The initial value is older than every write, and so is one that faulty code has made up.
    const isWritten = history.some((each) => each.op === 'write' && agrees(each));
    const knownAt = isWritten ? Math.min(...witnesses.filter(agrees).map(endOf)) : -Infinity;
    const witness = witnesses.findLast(
      (each) =>
        each.invokedAt > knownAt &&
        endOf(each) < read.invokedAt &&
        !agrees(each) &&
        !stale.has(each),
    );
    if (witness) stale.set(read, witness);
  }
  return stale;
}
