// Hands a log straight to some servers, without clients or a network, and has the invariant judge each entry.
import { type ProcessId, StubPeer, restarts, simulate, type Simulation } from '#harness';
import type { Step } from './logs.ts';
import { CROWD, Server } from './server.ts';
import type { AccountProtocol, Past } from './state.ts';

/** At most this much time is simulated between two entries. Only a silence of weeks is longer. */
const MAX_GAP_MS = 20_000;

export class Feed {
  readonly world: Simulation<Server | StubPeer>;
  /** Judges the new events, and returns all entries that were handled. */
  readonly past: () => Past;
  readonly #servers: readonly ProcessId[];
  #n = 0;
  #at = 0;

  constructor(protocol: AccountProtocol, servers: readonly ProcessId[] = ['s1']) {
    const processes = Object.fromEntries(servers.map((id) => [id, Server]));
    this.#servers = servers;
    this.world = simulate<Server | StubPeer>({
      processes,
      clients: { log: StubPeer },
      latencyMs: 0,
    });
    const judge = protocol.following(this.world.trace, servers);
    this.past = () => judge().state;
  }

  /** The time of the last request. The world's time may be behind it. */
  get at(): number {
    return this.#at;
  }

  /** Delivers these entries at their times. Where an entry asks for a restart, only the last server restarts. */
  play(log: readonly Step[]): this {
    const { world } = this;
    for (const { client, seq, command, at, isRestart, crowd } of log) {
      // The servers' own time lags after a long silence, in case they have timers.
      world.runFor(Math.min(at - this.#at, MAX_GAP_MS));
      this.#at = at;
      if (isRestart) restarts(world, this.#servers.at(-1) as ProcessId);
      if (crowd) this.#playCrowd(crowd, at);
      const entry = {
        type: 'entry',
        n: ++this.#n,
        request: { client, seq, command, at },
        via: 'log',
      };
      world.call('log', `entry ${entry.n}`, (stubPeer) => {
        if (stubPeer instanceof StubPeer) for (const id of this.#servers) stubPeer.say(id, entry);
      });
      world.runFor(0);
      this.past();
    }
    return this;
  }

  /** Calls s1's `handle` for thousands of requests that add 0. The invariant doesn't see them, which would take too long. */
  #playCrowd(crowd: NonNullable<Step['crowd']>, at: number): void {
    for (let step = 0; step < CROWD.steps; step++) {
      this.world.call('s1', CROWD.label, (server) => {
        if (!(server instanceof Server)) return;
        for (let i = 1; i <= CROWD.requests; i++) {
          const { client, seq } = crowd(step * CROWD.requests + i);
          server.handle({ client, seq, command: 0, at });
        }
      });
    }
    this.world.runFor(0);
  }
}
