import type { Machine } from '../../engine/simulator/machine.ts';
import { CUT, LOST } from '../../engine/simulator/network.ts';
import type { ProcessId } from '../../engine/simulator/process.ts';
import { RuleBroken } from '../../engine/simulator/rule-broken.ts';
import { running } from '../../engine/simulator/running.ts';
import type { Simulation } from '../../engine/simulator/simulation.ts';
import { CODES } from '../../engine/simulator/trace.ts';
import { type Envelope, nextRequestId } from '../service.ts';
import {
  type Failure,
  fetchFailed,
  preview,
  type Server,
  type WireRequest,
  type WireResponse,
} from './wire.ts';

/** One request and its response. Their messages only carry what a diagram shows. */
interface Connection {
  readonly id: string;
  /** Such as `POST /charges`. */
  readonly line: string;
  readonly client: Machine;
  readonly server: Machine;
  readonly request: WireRequest;
  hasArrived: boolean;
  outcome?: WireResponse | Failure;
  /** Set while the client waits. */
  settle?: ((outcome: WireResponse | Failure) => void) | undefined;
  /** Set while the server works. */
  work?: AbortController | undefined;
}

/** The HTTP connections of one run. Like TCP, it hides duplicates, and turns losses and crashes into errors. */
export class Connections {
  /** Those of the run that is being played. */
  static current: Connections | undefined;

  /** Undefined unless a process of `fuzz` is running. */
  static get active(): Connections | undefined {
    return running.handler === '' ? undefined : Connections.current;
  }

  /** Known from the first `await` on. */
  #world!: Simulation;
  /** By the client's name and the request's id. */
  readonly #all = new Map<string, Connection>();
  readonly #servers = new Map<Machine, { readonly crashes: number; readonly answer: Server }>();
  readonly #intercepted = new Set<Machine>();
  /** The number of entries in the trace that `observe` has seen. */
  #observed = 0;

  get size(): number {
    return this.#all.size;
  }

  /** The running process answers requests until it crashes. */
  listen(answer: Server): void {
    const machine = running.host as Machine;
    if (!machine.hasCrashed) this.#servers.set(machine, { crashes: machine.crashes, answer });
  }

  /** Sends a request of the running process, and rejects as `fetch` does. */
  exchange(request: WireRequest, signal?: AbortSignal | null): Promise<WireResponse> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const client = running.host as Machine;
      if (client.hasCrashed) return;
      const { method, url } = request;
      const server = this.#machineAt(url);
      const id = nextRequestId(client);
      const line = `${method} ${url.pathname}${url.search}`;
      const connection: Connection = { id, line, client, server, request, hasArrived: false };
      const abort = () => {
        this.#hangUp(connection);
        reject(signal?.reason);
      };
      signal?.addEventListener('abort', abort);
      connection.settle = (outcome) => {
        signal?.removeEventListener('abort', abort);
        this.#hangUp(connection);
        if (typeof outcome === 'string') reject(fetchFailed(outcome));
        else resolve(outcome);
      };
      this.#all.set(client.id + id, connection);
      for (const end of [client, server]) this.#intercept(end);
      client.send(server.id, { type: line, ...preview(request), $request: id });
      this.#fail(connection, 'headers timeout', HEADERS_TIMEOUT_MS);
    });
  }

  /** Called between events. Breaks the connections that the latest faults have hit. */
  observe(world: Simulation): void {
    this.#world = world;
    const { trace } = world;
    for (let at = this.#observed; this.#all.size > 0 && at < trace.length; at++) {
      if (trace.codeAt(at) === CODES.crash) this.#crashed(trace.whereAt(at));
      if (trace.codeAt(at) === CODES.lose) this.#lost(trace.causeAt(at), trace.dataAt(at));
    }
    this.#observed = trace.length;
  }

  #machineAt({ protocol, host, hostname, href }: URL): Machine {
    const named = (name: string) => this.#world.ids.find((id) => id.toLowerCase() === name);
    const isHttp = protocol === 'http:' || protocol === 'https:';
    const id = named(host) ?? named(hostname);
    if (isHttp && id !== undefined) return this.#world.machine(id);
    const why = isHttp
      ? `no process serves that host: add one named '${host}' that calls serve(app)`
      : 'only http: and https: are simulated';
    throw new RuleBroken(`${running.host?.id} called fetch() for ${href}, but ${why}.`);
  }

  /** Takes HTTP messages out of a machine's inbox, and leaves the rest to other protocols. */
  #intercept(machine: Machine): void {
    if (this.#intercepted.has(machine)) return;
    this.#intercepted.add(machine);
    const next = machine.intercept;
    machine.intercept = (message, from) =>
      this.#receive(message, from, machine.id) || (next?.(message, from) ?? false);
  }

  #connectionOf(message: unknown, from: ProcessId, to: ProcessId): Connection | undefined {
    const { $request, $response } = (message ?? {}) as Envelope;
    return this.#all.get($request === undefined ? to + $response : from + $request);
  }

  #receive(message: unknown, from: ProcessId, to: ProcessId): boolean {
    const connection = this.#connectionOf(message, from, to);
    if (connection === undefined) return false;
    if ((message as Envelope).$response) connection.settle?.(connection.outcome as WireResponse);
    else if (!connection.hasArrived) void this.#answer(connection);
    return true;
  }

  async #answer(connection: Connection): Promise<void> {
    const { id, client, server, request } = connection;
    const listening = this.#servers.get(server);
    if (listening?.crashes !== server.crashes) {
      const advice = `${server.id} serves nothing: call serve(app) in its start(), before any await`;
      throw new RuleBroken(
        `${client.id} called fetch() for ${request.url}, but ${advice}.`,
        'nowhere',
      );
    }
    connection.hasArrived = true;
    connection.work = new AbortController();
    if (connection.settle === undefined) this.#hangUp(connection);
    const outcome = await listening.answer(request, connection.work.signal);
    if (server.hasCrashed) return;
    connection.work = undefined;
    connection.outcome = outcome;
    // The nemesis ignores digits, so it tells responses apart by their status text.
    const shown =
      typeof outcome === 'string'
        ? { type: outcome }
        : { type: `${outcome.status}`, statusText: outcome.statusText, ...preview(outcome) };
    server.send(client.id, { ...shown, $response: id });
  }

  #crashed(index: number): void {
    for (const connection of this.#all.values()) {
      if (connection.client.index === index && connection.settle) this.#hangUp(connection);
      if (connection.server.index !== index || connection.work === undefined) continue;
      connection.work = undefined;
      this.#fail(connection, 'connection closed', NOTICE_MS);
    }
  }

  #lost(sent: number, why: unknown): void {
    const { trace, ids } = this.#world;
    const message = trace.dataAt(sent) as Envelope;
    const from = ids[trace.whereAt(sent)] as ProcessId;
    const connection = this.#connectionOf(message, from, ids[trace.numberAt(sent)] as ProcessId);
    if (connection === undefined) return;
    const isRequest = message.$request !== undefined;
    if (isRequest && connection.hasArrived) return;
    // A duplicate mustn't do the work of a request that was refused.
    connection.hasArrived = true;
    if (why === CUT)
      this.#fail(
        connection,
        isRequest ? 'connect timeout' : 'connection reset',
        CONNECT_TIMEOUT_MS,
      );
    else
      this.#fail(connection, why === LOST ? 'connection reset' : 'connection refused', NOTICE_MS);
  }

  /** Tells the client, if it still waits by then. */
  #fail(connection: Connection, failure: Failure, afterMs: number): void {
    const { client, line, id } = connection;
    this.#world.faultAt(this.#world.nowMs + afterMs, () => {
      if (connection.settle === undefined) return;
      this.#world.call(client.id, `${line} ${id}: ${failure}`, () => connection.settle?.(failure));
    });
  }

  /** The client waits no longer. Tells the server, if that still works on the request. */
  #hangUp(connection: Connection): void {
    const { client, server, line, id } = connection;
    connection.settle = undefined;
    if (connection.outcome !== undefined) return;
    this.#world.faultAt(this.#world.nowMs + NOTICE_MS, () => {
      if (connection.work?.signal.aborted !== false) return;
      this.#world.call(server.id, `${line} ${id}: ${client.id} has hung up`, () =>
        connection.work?.abort(),
      );
    });
  }
}

/** One end learns of a broken connection in the time that a message takes. */
const NOTICE_MS = 10;
/** The defaults of undici, which is Node's `fetch`. */
const CONNECT_TIMEOUT_MS = 10_000;
const HEADERS_TIMEOUT_MS = 300_000;
