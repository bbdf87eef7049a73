// Judges a run with one real worker, anna, while it goes on.
import type { TraceEvent } from '#harness';
import type { Message } from '../../lease-fencing.ts';
import type { World } from '../cluster.ts';
import { Limits } from '../limits.ts';
import type { LeaseProtocol, Past } from '../state.ts';
import { checkProgress, type Observed, rules } from './obligations.ts';
import { initial, next } from './state.ts';
import { FaultLog } from './fault-log.ts';

/** Follows a run of the lone worker, and judges it by the invariants and the obligations. */
export class Monitor implements Observed {
  readonly world: World;
  readonly faults = new FaultLog();
  readonly limits: Limits;
  /** The latest writes to the lock. */
  past: Past = {};
  anna = initial;
  /** A sentence about the earlier rounds of a long run, which is added to a failure. */
  earlier = '';
  readonly #checkInvariants: () => { readonly state: Past };
  #seen = 0;

  constructor(protocol: LeaseProtocol, world: World, limits = new Limits()) {
    this.limits = limits;
    this.world = world;
    this.#checkInvariants = protocol.following(world.trace, world.ids);
  }

  /** Judges what has happened since the last call, and what should have. */
  check(): void {
    const { events } = this.world.trace;
    this.past = this.#checkInvariants().state;
    for (; this.#seen < events.length; this.#seen++) this.#follow(events[this.#seen]!);
    checkProgress(this);
  }

  /** Logs an event if it's a fault, judges it if it's anna's, and updates her state. */
  #follow(event: TraceEvent): void {
    if (event.kind === 'lose') this.faults.add('failed', event.at);
    if (
      event.kind === 'deliver' &&
      event.from === 'store' &&
      (event.message as Message).type === '409'
    )
      this.faults.add('409', event.at);
    if (event.process === 'anna') for (const rule of rules) rule(this, event);
    this.anna = next(this.anna, event);
  }
}
