// Keeps the old path exercises/shared/election-laws.ts working for people's own exercises.

export * from '../../../exercises/shared/election-invariants.ts';
export {
  /** @deprecated Use `ElectionAction`. */
  type ElectionAction as ElectionDeed,
} from '../../../exercises/shared/election-invariants.ts';
