// Keeps the old path exercises/shared/quorum-laws.ts working. Older releases call an invariant a "law".
import { quorumInvariants } from '../../../exercises/shared/quorum-invariants.ts';
import { Laws } from '../laws.ts';

export * from '../../../exercises/shared/quorum-invariants.ts';
export {
  /** @deprecated Use `QuorumAction`. */
  type QuorumAction as QuorumDeed,
  /** @deprecated Use `QuorumInvariant`. */
  type QuorumInvariant as QuorumLaw,
} from '../../../exercises/shared/quorum-invariants.ts';

/** @deprecated Use `quorumInvariants`. */
export function quorumLaws(...args: Parameters<typeof quorumInvariants>) {
  const { invariants, actionsIn, ...rest } = quorumInvariants(...args).specification;
  return new Laws({ ...rest, laws: invariants, deedsIn: actionsIn });
}
