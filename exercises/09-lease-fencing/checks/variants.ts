// The variants in which each example is played. Its cells have to be true in all of them.
import type { Row, Schedule } from '#harness';
import { rowOf } from '../../shared/rows.ts';

export const FAST_NETWORK = 'the network is fast';

/** A worker must not depend on how slow the network is, on clocks that agree, or on the first token being 1. */
export function workerVariants({ rows }: Schedule): readonly (readonly Row[])[] {
  const beginnings = [
    [],
    [FAST_NETWORK],
    ['at first ben is an hour ahead', 'at first the lock is used'],
    ['at first anna is an hour ahead', 'at first the lock is used'],
  ];
  return beginnings.map((beginning) => [...beginning.map(rowOf), ...rows]);
}

/** In its second variant, the ledger restarts twice, and gets the tokens 9 and 10, which are out of order as text. */
export function ledgerVariants({ rows }: Schedule): readonly (readonly Row[])[] {
  const twice = rows.flatMap((row) => (row.deed === 'ledger restarts' ? [row, row] : [row]));
  return [rows, [rowOf('all tokens are 8 higher'), ...twice]];
}
