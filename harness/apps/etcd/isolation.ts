import { GrpcError } from './grpc-error.ts';

type Refuse = (error: GrpcError) => void;

/**
 * Detects that a server of our etcd is cut off from the others, and then refuses the calls that need a leader, as
 * etcd's `v3rpc/interceptor.go` does. Of three servers, any two are a majority. So a server only stays without a leader
 * if it hears from no other, and silence is all that has to be measured.
 */
export class Isolation {
  readonly #calls = new Set<Refuse>();
  /**
   * How long no other server has been heard. It's a sum of ticks, because after a pause of the process, a clock would
   * run out before the waiting messages are read.
   */
  #silentMs = 0;

  get isCutOff(): boolean {
    return this.#silentMs >= REFUSE_MS;
  }

  /** Call it whenever a message from another server arrives. */
  heard(): void {
    this.#silentMs = 0;
  }

  tick(ms: number): void {
    this.#silentMs += ms;
    if (this.#silentMs < END_MS) return;
    for (const refuse of this.#calls) refuse(new GrpcError('no leader'));
    this.#calls.clear();
  }

  /** Registers a call that needs a leader, or refuses it at once. Returns a function that unregisters it. */
  needsLeader(refuse: Refuse): () => void {
    if (this.isCutOff) refuse(new GrpcError('no leader'));
    else this.#calls.add(refuse);
    return () => void this.#calls.delete(refuse);
  }
}

/** After this much silence, new calls are refused. It's etcd's election timeout, and several of ours. */
const REFUSE_MS = 1_000;
/**
 * After this much silence, open calls are ended too, which cost more to begin again. etcd waits three election
 * timeouts.
 */
const END_MS = 3_000;
