import { checkUnusedResult, refusePromise } from '../slips/results.ts';
import { forgetBroken } from '../simulator/running.ts';
import type { UntimedEvent, StateMonitor } from './exploration.ts';
import { copyFields } from './fields.ts';
import type { Identities } from './identities.ts';
import { PairMap } from './pair-map.ts';
import { Interned } from './interned.ts';

/** The states of a `StateMonitor`, interned. Its transitions are memoized. */
export class MonitorStates {
  readonly #seen = new Interned<unknown>();
  readonly #watch: StateMonitor<unknown>;
  readonly #eventLists: readonly (readonly UntimedEvent[])[];
  readonly #identities: Identities;
  readonly #next = new PairMap();

  constructor(
    watch: StateMonitor<unknown>,
    eventLists: readonly (readonly UntimedEvent[])[],
    identities: Identities,
  ) {
    this.#identities = identities;
    this.#watch = watch;
    this.#eventLists = eventLists;
    this.#intern(watch.start);
  }

  /** The monitor's state after a step; BROKEN if the step breaks the guarantee. */
  after(seen: number, happened: number): number {
    if (happened === 0) return seen;
    const known = this.#next.get(seen, happened);
    return known >= 0 ? known : this.#judge(seen, happened);
  }

  /** Whether a run may end like this. */
  mayEnd(seen: number): boolean {
    try {
      checkUnusedResult(this.#watch.end?.(this.#seen.all[seen]), "The watch's end");
      return true;
    } catch {
      forgetBroken();
      return false;
    }
  }

  #intern(seen: unknown): number {
    return this.#seen.numberOf(this.#identities.ofFrozen(seen), () =>
      copyFields(seen, 'what the watch keeps'),
    );
  }

  #judge(seen: number, happened: number): number {
    const kept = this.#seen.all[seen];
    // Invariants filter their past again and again, several times slower in a frozen array. So it gets a copy.
    let value = Array.isArray(kept) ? [...kept] : kept;
    try {
      for (const event of this.#eventLists[happened] as readonly UntimedEvent[]) {
        value = refusePromise(this.#watch.next(value, event), "The watch's next");
      }
    } catch {
      // The monitor throws again when the counterexample is replayed.
      forgetBroken();
      return BROKEN;
    }
    const next = value === kept ? seen : this.#intern(value);
    this.#next.set(seen, happened, next);
    return next;
  }
}

/** The number of no state. */
export const BROKEN = -2;
