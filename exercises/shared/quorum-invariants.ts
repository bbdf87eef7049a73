// The monitor of quorum clients. Its invariants and its state are in quorum/.
import { Invariants } from '#harness';
import { asks, once } from './quorum/operations.ts';
import {
  actionsIn,
  type ClientInvariant,
  type QuorumAction,
  type QuorumPast,
  remember,
} from './quorum/past.ts';
import type { QuorumOf } from './quorum/quorum.ts';
import { compares, fresh, newest, waits } from './quorum/reads.ts';
import { pending, reaches, versions } from './quorum/writes.ts';

export { checkOutcomes, type OperationOutcome } from './quorum/outcomes.ts';
export type { Copy, QuorumAction, QuorumPast } from './quorum/past.ts';
export { hasRunOutOfTime, lastProgressMs, remarkOnWaits } from './quorum/progress.ts';
export { majorityOf, type Quorum } from './quorum/quorum.ts';
export { readEndedBy } from './quorum/reads.ts';
export { tooFew, unansweredLocally } from './quorum/wording.ts';

export type QuorumInvariant =
  | 'once'
  | 'asks'
  | 'waits'
  | 'newest'
  | 'compares'
  | 'reaches'
  | 'versions'
  | 'pending'
  | 'fresh';

/**
 * The invariants of clients that read and write values on replicas, where each value has a version. They judge
 * what clients note (see client-notes.ts), and the messages `fetch`, `fetched` and `store`. An invariant in `own` replaces
 * the one of that name.
 *
 * ```ts
 * const invariants = quorumInvariants(() => ({ replicas: ['r1', 'r2', 'r3'], R: 2, W: 2 }));
 * const { trace } = simulate({ processes: { r1: StubPeer } }).run();
 * invariants.check(trace, 'waits', 'fresh');
 * ```
 */
export function quorumInvariants(
  quorumOf: QuorumOf,
  own: Partial<Readonly<Record<QuorumInvariant, ClientInvariant>>> = {},
): Invariants<QuorumAction, QuorumPast, QuorumInvariant> {
  return new Invariants<QuorumAction, QuorumPast, QuorumInvariant>({
    nothing: { operations: [], sent: [] },
    actionsIn,
    remember,
    invariants: {
      once,
      asks: asks(quorumOf),
      waits: waits(quorumOf),
      newest: newest(quorumOf),
      compares: compares(quorumOf),
      reaches: reaches(quorumOf),
      versions: versions(quorumOf),
      pending,
      fresh,
      ...own,
    },
  });
}
