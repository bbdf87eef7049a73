// Hands a log straight to some servers, without clients or a network, and has the invariant judge each entry. An entry is
// a request to add the amount `command` to an account. `client` and its number `seq` identify it, and `at` is its time in
// the log. The invariant is that each request counts once, however often the log repeats it.
import { type ProcessId, StubPeer, restarts, simulate, type Simulation } from '#harness';
import type { Step } from './logs.ts';
import { BURST, Server } from './server.ts';
import type { AccountProtocol, Past } from './state.ts';

/**
 * At most this much time is simulated between two entries. A log can have a gap of weeks, and an attempt's timers would
 * fire all through it.
 */
const MAX_GAP_MS = 20_000;

/** A simulation of servers, and of a stub peer named `log` that sends them the entries given to `play`. */
export class Feed {
  readonly world: Simulation<Server | StubPeer>;
  /** Checks the invariant for the events since the last call, and throws if it fails. Returns all handled entries. */
  readonly judge: () => Past;
  readonly #servers: readonly ProcessId[];
  #entryCount = 0;
  #lastRequestMs = 0;

  constructor(protocol: AccountProtocol, servers: readonly ProcessId[] = ['s1']) {
    const processes = Object.fromEntries(servers.map((id) => [id, Server]));
    this.#servers = servers;
    this.world = simulate<Server | StubPeer>({
      processes,
      clients: { log: StubPeer },
      latencyMs: 0,
    });
    const judgeNewEvents = protocol.following(this.world.trace, servers);
    this.judge = () => judgeNewEvents().state;
  }

  /** The time that the log gives the last request. After a gap over `MAX_GAP_MS`, the simulated time is behind it. */
  get lastRequestMs(): number {
    return this.#lastRequestMs;
  }

  /** Delivers these entries at their times. Where an entry asks for a restart, only the last server restarts. */
  play(log: readonly Step[]): this {
    const { world } = this;
    for (const { client, seq, command, at, isRestart, burst } of log) {
      world.runFor(Math.min(at - this.#lastRequestMs, MAX_GAP_MS));
      this.#lastRequestMs = at;
      if (isRestart) restarts(world, this.#servers.at(-1) as ProcessId);
      if (burst) this.#playBurst(burst, at);
      const entry = {
        type: 'entry',
        n: ++this.#entryCount,
        request: { client, seq, command, at },
        // Only the server named here would reply to the client, so none does.
        via: 'log',
      };
      world.call('log', `entry ${entry.n}`, (stubPeer) => {
        if (stubPeer instanceof StubPeer) for (const id of this.#servers) stubPeer.say(id, entry);
      });
      world.runFor(0);
      this.judge();
    }
    return this;
  }

  /**
   * Plays a burst: thousands of requests at the same time, which add 0. `idOf` gives the client and number of the nth.
   * They go straight to s1's `handle`, in several batches, because judging each would take too long.
   */
  #playBurst(idOf: NonNullable<Step['burst']>, at: number): void {
    for (let batch = 0; batch < BURST.batches; batch++) {
      this.world.call('s1', BURST.label, (server) => {
        if (!(server instanceof Server)) return;
        for (let i = 1; i <= BURST.batchSize; i++) {
          const { client, seq } = idOf(batch * BURST.batchSize + i);
          server.handle({ client, seq, command: 0, at });
        }
      });
    }
    this.world.runFor(0);
  }
}
