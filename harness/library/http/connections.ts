// Carries the requests of the simulated `fetch` to the processes that have called `serve`. A request and each part of
// its response travel as simulated messages, so every network fault applies to them. The messages only hold a preview
// for diagrams, while the real bytes stay in a `Connection` that both ends share. When a message is lost or a server
// crashes, the client gets the error that Node's `fetch` would give, after a realistic delay.
import { type GatewayStatus, symptomOf } from '../../engine/simulator/connection-faults.ts';
import type { Machine } from '../../engine/simulator/machine.ts';
import { CUT, LOST } from '../../engine/simulator/network.ts';
import { RandomStream } from '../../engine/simulator/random.ts';
import { RuleBroken } from '../../engine/simulator/rule-broken.ts';
import { settings } from '../../engine/simulator/run-settings.ts';
import { running } from '../../engine/simulator/running.ts';
import { handlerResults } from '../../engine/simulator/thenable.ts';
import { type ServiceMessage, nextRequestId } from '../service.ts';
import { NOTICE_MS, Transport } from '../transport.ts';
import type { FetchFailure } from './failures.ts';
import { gatewayResponse } from './gateway.ts';
import { type Received, ResponseReader } from './response-reader.ts';
import { StepEnd } from './step-end.ts';
import { ResponseWriter } from './response-writer.ts';
import { hasBody, type ResponsePart, preview, type WireServer, type WireRequest } from './wire.ts';

/** One request and its response. Their messages only carry what a diagram shows. */
interface Connection {
  readonly id: string;
  /** Such as `POST /charges`. */
  readonly requestLine: string;
  readonly client: Machine;
  readonly server: Machine;
  readonly request: WireRequest;
  hasArrived: boolean;
  /** Whether the fault 'hang' has struck. Neither end then learns that the other has gone. */
  isHung: boolean;
  readonly reader: ResponseReader;
  /** The server's end, from the request's arrival until the response ends or the server crashes. */
  writer?: ResponseWriter | undefined;
  /** The parts of the response that the server has sent. */
  readonly parts: ResponsePart[];
  /** The indexes of the parts that have reached the client, in any order. */
  readonly arrived: Set<number>;
  /** The number of parts that the client has taken, in order. */
  partsRead: number;
}

/** `$part` is an index into `parts`, and is left out for the first. */
type Message = ServiceMessage & { readonly $part?: number };

/** The HTTP connections of one run. Like TCP, it hides duplicates and reordering, and turns losses and crashes into errors. */
export class Connections extends Transport<Connection> {
  /** The connections of the run that is being played. */
  static current: Connections | undefined;

  /** The current connections while a process of `fuzz` is running, and otherwise undefined. */
  static get active(): Connections | undefined {
    return running.handler === '' ? undefined : Connections.current;
  }

  readonly #servers = new Map<Machine, { readonly crashes: number; readonly answer: WireServer }>();
  readonly #stepEnd = new StepEnd();
  readonly #splitsResponses: boolean;

  /** Runs that were kept by version 0.3.0 or earlier count on each response being one message, which arrives whole or not at all. */
  constructor(splitsResponses = true) {
    super();
    this.#splitsResponses = splitsResponses;
  }

  get size(): number {
    return this.requests.size;
  }

  /** Makes the running process answer requests with this function, until it crashes. */
  listen(answer: WireServer): void {
    const machine = running.host as Machine;
    if (!machine.hasCrashed) this.#servers.set(machine, { crashes: machine.crashes, answer });
  }

  /** Sends a request of the running process, and rejects as `fetch` does. */
  exchange(request: WireRequest, signal?: AbortSignal | null): Promise<Received> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const client = running.host as Machine;
      if (client.hasCrashed) return;
      const { method, url } = request;
      const server = this.#machineAt(url);
      const id = nextRequestId(client);
      const requestLine = `${method} ${url.pathname}${url.search}`;
      const hangUp = () => this.#hangUp(connection);
      const reader = new ResponseReader({ method, signal, resolve, reject, hangUp });
      const connection: Connection = {
        id,
        requestLine,
        client,
        server,
        request,
        hasArrived: false,
        isHung: false,
        reader,
        parts: [],
        arrived: new Set(),
        partsRead: 0,
      };
      this.track(connection, client, server);
      client.send(server.id, { type: requestLine, ...preview(request), $request: id });
      this.#failIfSilent(connection, 'headers timeout');
    });
  }

  #machineAt({ protocol, host, hostname, href }: URL): Machine {
    const named = (name: string) => this.world.ids.find((id) => id.toLowerCase() === name);
    const isHttp = protocol === 'http:' || protocol === 'https:';
    const id = named(host) ?? named(hostname);
    if (isHttp && id !== undefined) return this.world.machine(id);
    const why = isHttp
      ? `no process serves that host: add one named '${host}' that calls serve(app)`
      : 'only http: and https: are simulated';
    throw new RuleBroken(`${running.host?.id} called fetch() for ${href}, but ${why}.`);
  }

  protected received(connection: Connection, { $response, $part = 0 }: Message): void {
    if ($response) this.#receivePart(connection, $part);
    else if (!connection.hasArrived) handlerResults.add(this.#answer(connection));
  }

  #receivePart(connection: Connection, index: number): void {
    const { reader, parts, arrived, partsRead } = connection;
    arrived.add(index);
    while (arrived.has(connection.partsRead))
      reader.take(parts[connection.partsRead++] as ResponsePart);
    if (!reader.isOpen || connection.partsRead === partsRead) return;
    // A body that is shorter than its content-length leaves the client waiting.
    if (parts[connection.partsRead - 1]?.end)
      this.#fail(connection, 'connection closed', KEEP_ALIVE_MS);
    else this.#failIfSilent(connection, 'body timeout');
  }

  async #answer(connection: Connection): Promise<void> {
    const { client, server, request } = connection;
    const listening = this.#servers.get(server);
    if (listening?.crashes !== server.crashes) {
      const advice = `${server.id} serves nothing: call serve(app) in its start(), before any await`;
      throw new RuleBroken(
        `${client.id} called fetch() for ${request.url}, but ${advice}.`,
        'nowhere',
      );
    }
    connection.hasArrived = true;
    const writer = new ResponseWriter(this.#splitsResponses, this.#stepEnd, (part) =>
      this.#send(connection, part),
    );
    connection.writer = writer;
    if (!connection.reader.isOpen) this.#hangUp(connection);
    writer.end(await listening.answer(request, writer, writer.signal));
  }

  #send(connection: Connection, part: ResponsePart): void {
    const { id, client, server, parts } = connection;
    if (server.hasCrashed) return;
    if (part.end) connection.writer = undefined;
    const $part = parts.push(part) - 1;
    server.send(client.id, {
      ...titleOf(part),
      ...preview({ body: part.body, headers: parts[0]?.head?.headers ?? [] }),
      $response: id,
      ...($part > 0 && { $part }),
    });
  }

  protected crashed(index: number): void {
    for (const connection of this.requests.values()) {
      if (connection.client.index === index) connection.reader.hangUp();
      if (connection.server.index !== index || connection.writer === undefined) continue;
      connection.writer = undefined;
      this.#fail(connection, 'connection closed', NOTICE_MS);
    }
  }

  /** Decides what the client sees of a lost message: a gateway's error page, silence, or a connection error. */
  protected lost(connection: Connection, message: Message, why: unknown, sentMs: number): void {
    const isRequest = message.$request !== undefined;
    if (isRequest ? connection.hasArrived : connection.arrived.has(message.$part ?? 0)) return;
    // A duplicate mustn't do the work of a request that was refused.
    connection.hasArrived = true;
    const symptom = symptomOf(why);
    if (symptom === 'hang') connection.isHung = true;
    else if (symptom) return this.#answerAsGateway(connection, symptom, !isRequest);
    // Nothing gets through a partition that was there before the message left.
    const wasUnderWay =
      why === LOST || symptom === 'hang' || (why === CUT && sentMs < this.world.nowMs);
    if (!isRequest && !message.$part && wasUnderWay) this.#maybeDeliverHalfResponse(connection);
    if (connection.isHung) {
      // A timeout is already running, unless half of a response has just ended the wait for headers.
      if (connection.partsRead === Infinity) this.#failIfSilent(connection, 'body timeout');
    } else if (why === CUT)
      this.#fail(
        connection,
        isRequest ? 'connect timeout' : 'connection reset',
        CONNECT_TIMEOUT_MS,
      );
    else
      this.#fail(connection, why === LOST ? 'connection reset' : 'connection refused', NOTICE_MS);
  }

  #answerAsGateway(connection: Connection, status: GatewayStatus, wasForwarded: boolean): void {
    const response = gatewayResponse(status, wasForwarded);
    this.world.faultAt(this.world.nowMs + NOTICE_MS, () =>
      this.#notifyClient(connection, `${status} ${response.head.statusText}`, () =>
        connection.reader.take(response),
      ),
    );
    // The server may still be streaming the response that the gateway has dropped.
    this.#hangUp(connection);
  }

  /** Of a lost response, the headers and half of the body may still arrive. */
  #maybeDeliverHalfResponse(connection: Connection): void {
    const { client, id, request, reader, parts } = connection;
    const { head, body } = parts[0] as ResponsePart;
    if (!this.#splitsResponses || !head || !body.length || !hasBody(request.method, head)) return;
    if (!breaksWithinBody(client.id + id)) return;
    // No part has this index, so a duplicate of the response that arrives later is ignored.
    connection.partsRead = Infinity;
    this.world.faultAt(this.world.nowMs + NOTICE_MS, () =>
      this.#notifyClient(connection, `${head.status} arrives with half of its body`, () =>
        reader.take({ head, body: body.subarray(0, body.length >> 1) }),
      ),
    );
  }

  /** Fails the client's request after a delay, if `stillApplies` then. By default, a hung connection stays silent. */
  #fail(
    connection: Connection,
    failure: FetchFailure,
    afterMs: number,
    stillApplies = () => !connection.isHung,
  ): void {
    const { reader } = connection;
    this.world.faultAt(this.world.nowMs + afterMs, () => {
      const what = reader.isWithinBody ? `${failure} within the body` : failure;
      if (stillApplies()) this.#notifyClient(connection, what, () => reader.fail(failure));
    });
  }

  /** Fails the client's request unless another part of the response arrives within the timeout. */
  #failIfSilent(connection: Connection, failure: FetchFailure): void {
    const { partsRead } = connection;
    this.#fail(connection, failure, SILENCE_TIMEOUT_MS, () => connection.partsRead === partsRead);
  }

  /** Runs `act` as a labelled step of the client, unless the client has stopped waiting for the response. */
  #notifyClient(
    { client, requestLine, id, reader }: Connection,
    what: string,
    act: () => void,
  ): void {
    if (reader.isOpen) this.world.call(client.id, `${requestLine} ${id}: ${what}`, act);
  }

  /** Tells the server that the client has stopped waiting, if the server is still working on the request. */
  #hangUp(connection: Connection): void {
    const { client, server, requestLine, id, parts } = connection;
    if (parts.at(-1)?.end) return;
    this.world.faultAt(this.world.nowMs + NOTICE_MS, () => {
      if (connection.isHung || connection.writer?.signal.aborted !== false) return;
      this.world.call(server.id, `${requestLine} ${id}: ${client.id} has hung up`, () =>
        connection.writer?.abort(),
      );
    });
  }
}

/** The fields that name a part of a response in its message, such as `200`, `200 begins` or `body ends`. */
function titleOf({ head, end }: ResponsePart): { type: string; statusText?: string } {
  if (!head) return { type: end === 'complete' ? 'body ends' : (end ?? 'body goes on') };
  // Fault injection groups messages by their text without digits, so it needs the status text to tell 200 from 500.
  return { type: end ? `${head.status}` : `${head.status} begins`, statusText: head.statusText };
}

/**
 * Whether half of this request's lost response still arrives, which the run's seed decides. Most runs treat all
 * responses alike, because some bugs take the same failure many times, and shrinking renumbers the requests.
 */
function breaksWithinBody(request: string): boolean {
  const seed = settings.seed ?? 0;
  const arrives = lostBodiesWith(seed);
  return arrives ? arrives === 'half' : new RandomStream(seed, request).integer(0, 1) === 1;
}

/** How much of each lost response arrives in a run with this seed. It's undefined if that varies. */
function lostBodiesWith(seed: number): 'none' | 'half' | undefined {
  return (['none', 'none', 'half'] as const)[new RandomStream(seed, 'broken bodies').integer(0, 3)];
}

/** Finds a seed for a run in which each lost response is lost entirely (`none`), or breaks within its body (`half`). */
export function seedForLostBodies(arrives: 'none' | 'half', searchSeed: number): number {
  const seeds = new RandomStream(searchSeed, 'run seeds');
  for (;;) {
    const seed = seeds.integer(0, 2 ** 30);
    if (lostBodiesWith(seed) === arrives) return seed;
  }
}

/** The defaults of undici, which is Node's `fetch`. */
const CONNECT_TIMEOUT_MS = 10_000;
const SILENCE_TIMEOUT_MS = 300_000;
/** Node's server closes an idle connection after about so long. */
const KEEP_ALIVE_MS = 5_000;
