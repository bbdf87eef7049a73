// Keeps the old path exercises/shared/formatters.ts working.

export * from '../../../exercises/shared/process-views.ts';
export * from '../../../exercises/shared/raft-views.ts';
export * from '../../../exercises/shared/replica-views.ts';

/** @deprecated Use `REPLICA_LEGEND`. This text is also its released type. */
export const VERSIONS = 'the newest value that it got or reported, with its version';
