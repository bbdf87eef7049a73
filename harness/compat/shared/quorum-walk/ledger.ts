// Keeps the old path exercises/shared/quorum-walk/ledger.ts working, with the names that it had.

export * from '../../../../exercises/shared/quorum-walk/observations.ts';
export {
  /** @deprecated Use `TracedMessage`. */
  type TracedMessage as Letter,
  /** @deprecated Use `TrackedOperation`. */
  type TrackedOperation as Turn,
  /** @deprecated Use `KeyVersions`. */
  KeyVersions as Ledger,
} from '../../../../exercises/shared/quorum-walk/observations.ts';
