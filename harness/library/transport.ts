import type { Machine } from '../engine/simulator/machine.ts';
import type { ProcessId } from '../engine/simulator/process.ts';
import type { Simulation } from '../engine/simulator/simulation.ts';
import { CODES } from '../engine/simulator/trace.ts';
import type { ServiceMessage } from './service.ts';

/** One end learns of a broken connection in the time that a message takes. */
export const NOTICE_MS = 10;

/** What HTTP and PostgreSQL share: it takes their messages out of the inboxes, and tells them of losses and crashes. */
export abstract class Transport<Request extends { readonly id: string }> {
  /** Known from the first `await` on. */
  protected world!: Simulation;
  /** By the client's name and the request's id. */
  protected readonly requests = new Map<string, Request>();
  readonly #intercepted = new Set<Machine>();
  /** The number of entries in the trace that `observe` has seen. */
  #observed = 0;

  protected abstract received(request: Request, message: ServiceMessage): void;
  protected abstract lost(
    request: Request,
    message: ServiceMessage,
    why: unknown,
    sentMs: number,
  ): void;
  protected abstract crashed(index: number): void;

  /** Called between events. Breaks the connections that the latest faults have hit. */
  observe(world: Simulation): void {
    this.world = world;
    const { trace, ids } = world;
    for (let at = this.#observed; this.requests.size > 0 && at < trace.length; at++) {
      if (trace.codeAt(at) === CODES.crash) this.crashed(trace.whereAt(at));
      if (trace.codeAt(at) !== CODES.lose) continue;
      const sent = trace.causeAt(at);
      const message = trace.dataAt(sent) as ServiceMessage;
      const request = this.#requestOf(
        message,
        ids[trace.whereAt(sent)]!,
        ids[trace.numberAt(sent)]!,
      );
      if (request) this.lost(request, message, trace.dataAt(at), trace.timeAt(sent));
    }
    this.#observed = trace.length;
  }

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
    const { $request, $response } = (message ?? {}) as ServiceMessage;
    return this.requests.get($request === undefined ? to + $response : from + $request);
  }
}
