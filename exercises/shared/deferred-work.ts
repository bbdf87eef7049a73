// A process may leave its reaction to a short timer (docs/process.md), so the model checker has to know which those are.
import { GRACE_MS } from '#harness';

/** For a small system whose protocol has no timer of its own that's as short as `GRACE_MS`. */
export const deferredWork = { isDeferred: (_timer: string, ms: number) => ms <= GRACE_MS };
