// Every rule that a guarantee states or explains.
export { readsAreFresh } from './invariants.ts';
export { keepsNewest } from './replica/cluster.ts';

// The monitors of clients judge the other rules, and report each by its `name`. Their files are in exercises/shared/.

/** An operation ends once. See quorum/operations.ts. */
export const endsOnce = { name: 'once' };

/** A client only asks the replicas of a key, and only sends new values to those. See quorum/operations.ts. */
export const asksOnlyReplicas = { name: 'asks' };

/** A read waits for R replicas. See quorum/reads.ts. */
export const waitsForR = { name: 'waits' };

/** A read returns the newest value that R replicas had. See quorum/reads.ts. */
export const returnsNewest = { name: 'newest' };

/** A write hears R replicas, and then chooses a version above theirs. See quorum-walk/monitor.ts. */
export const asksBeforeWriting = { name: 'asks first' };

/** A write is only done when W replicas have its value, as the messages of a run show. See quorum/writes.ts. */
export const reachesW = { name: 'reaches' };

/** In a walk, W replicas have a value at the moment when its write is done. See quorum-walk/monitor.ts. */
export const isStoredWhenDone = { name: 'spread' };

/** Each write has a version of its own, above those of the writes that were done before. See quorum/writes.ts. */
export const oneVersionEach = { name: 'versions' };

/** A write has failed only if no replica will ever have it. See quorum/writes.ts. */
export const failsOnlyIfUnsent = { name: 'pending' };
