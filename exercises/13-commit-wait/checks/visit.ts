import { type ProcessId, Puppet, same, says } from '#harness';
import type { Message } from '../commit-wait.ts';
import { judge, type LawName, open, type Past } from './laws.ts';
import { stores, type World } from './stores.ts';

export const clients = ['alice', 'bob', 'carol'] as const;

/** Stores, and clients who do what a script says. */
export class Visit {
  readonly world: World;
  readonly past: () => Past;

  constructor(uncertainties: Readonly<Record<ProcessId, number>>, ...laws: readonly LawName[]) {
    this.world = stores(
      uncertainties,
      Object.fromEntries(clients.map((id) => [id, Puppet<Message>])),
    );
    this.past = judge(this.world.trace, ...laws);
  }

  /** Does nothing if the same write is still waiting, because their replies couldn't be told apart. */
  writes(client: ProcessId, store: ProcessId, value: unknown): this {
    const twin = this.past().writes.find(
      (each) =>
        !each.replied && each.client === client && each.store === store && same(each.value, value),
    );
    if (twin === undefined) says(this.world, client, store, { type: 'commit', value });
    return this.waits(0);
  }

  reads(client: ProcessId, store: ProcessId, at: number): this {
    says(this.world, client, store, { type: 'read', at });
    return this.waits(0);
  }

  waits(ms: number): this {
    this.world.runFor(ms);
    this.past();
    return this;
  }

  /** Until the very ms in which the last write is committed, if it ever is. */
  awaitsCommit(): this {
    for (let ms = 0; ms < GIVES_UP_MS; ms++) {
      const last = this.past().writes.at(-1);
      if (last === undefined || last.replied) break;
      this.world.runFor(1);
    }
    return this;
  }

  /** Until all requests have their replies, if they ever do. */
  settles(): this {
    for (let ms = 0; ms < GIVES_UP_MS && open(this.past()).length > 0; ms += 20) this.waits(20);
    return this;
  }

  /** Up to so many ms pass. It ends early if a store keeps a timer running, which would flood the run. */
  idles(ms: number): this {
    const { trace } = this.world;
    const most = trace.length + IDLE_EVENTS;
    for (let step = 1; step < ms && trace.length < most; step *= 2) this.waits(step);
    return this;
  }
}

/** Much longer than a client has to wait. */
const GIVES_UP_MS = 500;
const IDLE_EVENTS = 500;
