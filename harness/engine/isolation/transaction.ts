// The input and the output of the isolation checker (isolation.ts). These types are published with the library.

/** What a transaction appends to a list. No two appends to one key may have the same item. */
export type ListItem = string | number;

/** One step of a transaction: it reads a key's whole list, or appends an item to it. Every list begins empty. */
export type TransactionStep =
  | { readonly type: 'read'; readonly key: string; readonly items: readonly ListItem[] }
  | { readonly type: 'append'; readonly key: string; readonly item: ListItem };

/** A transaction, as its client saw it. */
export interface Transaction {
  /** What a failure calls it, such as `T1`. */
  readonly name: string;
  readonly steps: readonly TransactionStep[];
  /**
   * It's `unknown` while the transaction runs, and if the answer to its commit never came. Such a transaction counts as
   * committed once a committed one has read one of its items. Only the reads of a `committed` transaction are judged.
   */
  readonly outcome: 'committed' | 'aborted' | 'unknown';
  /**
   * When the client began it, and when the client learned its outcome, on any clock that all clients share. They're
   * only needed if real time is judged.
   */
  readonly beganAt?: number | undefined;
  readonly endedAt?: number | undefined;
}

export const ISOLATION_LEVELS = [
  'read committed',
  'snapshot isolation',
  'serializable',
  'strict serializable',
] as const;

export type IsolationLevel = (typeof ISOLATION_LEVELS)[number];

/**
 * A reason why the transaction `from` has to come before `to`. With `ww` (write-write), `to` appended behind an item of
 * `from`. With `wr` (write-read), `to` read an item of `from`. With `rw` (read-write), `from` read a list without an item
 * of `to`. With `real time`, `from` had committed before `to` began.
 */
export interface Dependency {
  readonly kind: 'ww' | 'wr' | 'rw' | 'real time';
  readonly from: string;
  readonly to: string;
  /** The key that shows it. Real time has none. */
  readonly key?: string;
  /** The reason in a few words, for an arrow from `from` to `to`: `misses B in x`. */
  readonly label: string;
  /** The reason as a clause: `T1 read x as [], without T2's B`. */
  readonly reason: string;
}

/** Something that the transactions saw, and that their isolation level forbids. */
export interface Anomaly {
  readonly verdict: 'no';
  /** Its usual name, such as `write skew`. */
  readonly name: string;
  /** Its name in Adya's thesis or in Elle, such as `G2-item`. */
  readonly code: string;
  /** An explanation. A cycle has one line for each dependency. */
  readonly sentence: string;
  /** The names of the transactions that show it. */
  readonly transactions: readonly string[];
  /** The dependencies that contradict each other. It's empty if one or two reads are wrong by themselves. */
  readonly cycle: readonly Dependency[];
}

/** The verdict on a history. It's `empty` if no committed transaction has read anything, so nothing could be judged. */
export type IsolationResult = { readonly verdict: 'yes' } | { readonly verdict: 'empty' } | Anomaly;
