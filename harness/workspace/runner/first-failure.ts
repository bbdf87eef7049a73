// Picks the failure to show while a pool of workers is still judging the other guarantees, so that people see a
// counterexample soon after they save.
import type { Outcome } from '../../teaching/guarantee/judge.ts';
import { isShownAtOnce } from './focus.ts';
import { judgingOrder, type PoolOptions } from './worker-pool.ts';

export interface FirstFailureOptions extends Pick<PoolOptions, 'first' | 'signal'> {
  /** Gets the failure to show, while later guarantees are still being judged. A warm worker is free until it resolves. */
  readonly onFirstFailure?: ((outcome: Outcome) => Promise<void>) | undefined;
}

/**
 * The pool's options that report one failure as early as possible. An outcome waits for all before it, so the failure
 * doesn't depend on which worker was faster. A project's levels keep their order.
 */
export function reportingFirstFailure(
  ids: readonly string[],
  isLevel: boolean,
  { first, onFirstFailure, signal }: FirstFailureOptions,
): PoolOptions {
  const order = isLevel ? ids : judgingOrder(ids, first);
  const known = new Map<string | undefined, Outcome>();
  let next = 0;
  let failure: Outcome | undefined;
  return {
    first: isLevel ? undefined : first,
    signal,
    onJudged(outcome) {
      known.set(outcome.id, { ...outcome, isLevel });
      const due: Outcome[] = [];
      while (known.has(order[next])) due.push(known.get(order[next++]) as Outcome);
      if (failure !== undefined) return undefined;
      failure = due.find(isShownAtOnce);
      return failure && onFirstFailure?.(failure);
    },
  };
}
