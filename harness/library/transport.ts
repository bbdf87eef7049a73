import type { Machine } from '../engine/simulator/machine.ts';
import type { ProcessId } from '../engine/simulator/process.ts';
import type { Simulation } from '../engine/simulator/simulation.ts';
import { CODES } from '../engine/simulator/trace.ts';
import type { SimulationFeatures } from './features.ts';
import type { ServiceMessage } from './service.ts';
import { wasUnderWay } from './lost-bodies.ts';
import { PARTITION_TIMEOUT_MS } from '../engine/simulator/connection-faults.ts';

/** How long one end takes to learn of a broken connection: the time that a message takes. */
export const NOTICE_MS = 10;

/** Linux waits at least this long before it sends a packet again, and twice as long each further time. */
const FIRST_RETRY_MS = 200;
/** The last try comes this long before the timeout, so that half of its message can still arrive before the error. */
const LAST_TRY_MS = 2 * NOTICE_MS;

/**
 * The base class of the simulated TCP, `fetch` and PostgreSQL sessions. They send their requests and responses as
 * ordinary simulated messages. This class intercepts those before a process's `receive` sees them, and reads the trace
 * to tell the subclass of lost messages and crashes, which that turns into connection errors.
 */
export abstract class Transport<Request extends { readonly id: string }> {
  /** The running simulation. It's set by `observe`, so it's known from the run's first `await` on. */
  protected world!: Simulation;
  /** The run's requests, keyed by the client's name followed by the request's id. */
  protected readonly requests = new Map<string, Request>();
  readonly #intercepted = new Set<Machine>();
  /** The number of entries in the trace that `observe` has seen. */
  #observed = 0;
  /** For each message that a partition has stopped: when that first happened. */
  readonly #firstCutMs = new Map<number, number>();
  readonly features: SimulationFeatures;

  constructor(features: SimulationFeatures) {
    this.features = features;
  }

  /** How long after a message was lost in a partition its connection fails. */
  get partitionNoticeMs(): number {
    return this.features.retransmits ? LAST_TRY_MS : PARTITION_TIMEOUT_MS;
  }

  /** Called when a request has reached its server, or a response its client. */
  protected abstract received(request: Request, message: ServiceMessage): void;
  /** Called when a request or a response is lost. `why` is the trace's reason. If it `hadLeft`, a part may arrive. */
  protected abstract lost(
    request: Request,
    message: ServiceMessage,
    why: unknown,
    hadLeft: boolean,
  ): void;
  /** Called when the machine with this index has crashed. */
  protected abstract crashed(index: number): void;

  /** Called between events. Breaks the connections that the latest faults have hit. */
  observe(world: Simulation): void {
    if (this.world !== world) world.onCut((sent) => this.#findNextTry(sent));
    this.world = world;
    const { trace } = world;
    for (let at = this.#observed; this.requests.size > 0 && at < trace.length; at++) {
      if (trace.codeAt(at) === CODES.crash) this.crashed(trace.whereAt(at));
      if (trace.codeAt(at) !== CODES.lose) continue;
      const sent = trace.causeAt(at);
      const request = this.#requestAt(sent);
      if (request === undefined) continue;
      const why = trace.dataAt(at);
      const hadLeft = wasUnderWay(
        why,
        trace.timeAt(sent),
        this.#firstCutMs.get(sent) ?? world.nowMs,
      );
      this.lost(request, trace.dataAt(sent) as ServiceMessage, why, hadLeft);
    }
    this.#observed = trace.length;
  }

  /** TCP sends a packet again until it gives up, so a partition that heals before that is only a delay. */
  #findNextTry(sent: number): number | undefined {
    if (!this.#requestAt(sent) || !this.features.retransmits) return undefined;
    const { nowMs } = this.world;
    if (!this.#firstCutMs.has(sent)) this.#firstCutMs.set(sent, nowMs);
    const waitedMs = nowMs - this.#firstCutMs.get(sent)!;
    const leftMs = Math.round(PARTITION_TIMEOUT_MS - LAST_TRY_MS - waitedMs);
    return leftMs > 0 ? Math.min(waitedMs + FIRST_RETRY_MS, leftMs) : undefined;
  }

  /** The request to which the message at this index of the trace belongs. */
  #requestAt(sent: number): Request | undefined {
    const { trace, ids } = this.world;
    return this.#requestOf(
      trace.dataAt(sent),
      ids[trace.whereAt(sent)]!,
      ids[trace.numberAt(sent)]!,
    );
  }

  /** Registers a request, and makes sure that such messages are intercepted on both machines. */
  protected track(request: Request, client: Machine, server: Machine): void {
    this.requests.set(client.id + request.id, request);
    for (const machine of [client, server]) {
      if (this.#intercepted.has(machine)) continue;
      this.#intercepted.add(machine);
      const next = machine.intercept;
      machine.intercept = (message, from) => {
        const found = this.#requestOf(message, from, machine.id);
        if (found) this.received(found, message as ServiceMessage);
        return found !== undefined || (next?.(message, from) ?? false);
      };
    }
  }

  #requestOf(message: unknown, from: ProcessId, to: ProcessId): Request | undefined {
    const { $request, $response, $segment } = (message ?? {}) as ServiceMessage;
    if ($segment !== undefined) return this.requests.get(from + $segment);
    return this.requests.get($request === undefined ? to + $response : from + $request);
  }
}
