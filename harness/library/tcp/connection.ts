// One simulated TCP connection. What an end writes travels in segments, which are simulated messages. The connection
// hands them over in order and once, however the network delays or duplicates them, and turns a lost segment into what
// a program sees on a real connection: a refusal, a reset, half of a message, or silence.
import { type GatewayStatus, symptomOf } from '../../engine/simulator/connection-faults.ts';
import type { Machine } from '../../engine/simulator/machine.ts';
import { CUT, LOST } from '../../engine/simulator/network.ts';
import type { Simulation } from '../../engine/simulator/simulation.ts';
import { gatewayBytes } from '../http/gateway.ts';
import { breaksWithinBody } from '../lost-bodies.ts';
import { nextRequestId } from '../service.ts';
import type { StepEnd } from '../step-end.ts';
import { NOTICE_MS } from '../transport.ts';
import {
  type Caption,
  CLIENT,
  firstFreeNumber,
  type Narrator,
  onConnection,
  otherSide,
  SERVER,
  serverOnConnection,
  type Side,
} from './caption.ts';
import type { Chunking } from './chunking.ts';
import type { Accept, Addresses, Carrier, DialingEnd, SocketEnd, SocketError } from './ends.ts';
import { narratorFor } from './narrators.ts';

/** What one message carries. Its `caption` is all that the trace has of it. */
export interface Segment {
  readonly id: string;
  readonly connection: TcpConnection;
  readonly from: Side;
  readonly content: Buffer | 'connect' | 'accept' | 'refuse' | 'end' | 'reset';
  readonly caption: Caption;
  readonly sentMs: number;
  hasArrived: boolean;
}

/** What a connection needs of its run's network. */
export interface Wire {
  readonly simulation: Simulation;
  readonly stepEnd: StepEnd;
  readonly connections: readonly TcpConnection[];
  readonly chunking: Chunking;
  readonly partitionNoticeMs: number;
  readonly nowMs: number;
  readonly segmentCount: number;
  post(segment: Segment, from: Machine, to: Machine): void;
  listenerAt(machine: Machine, port: number): { readonly accept: Accept } | undefined;
  remarkOnClosedPort(machine: Machine, port: number): void;
}

/** One end of the connection, and the stream of bytes that it sends. */
interface Party {
  readonly machine: Machine;
  /** Undefined before the server has accepted, and once this end is closed or its process has crashed. */
  end: SocketEnd | undefined;
  /** The beginning of a message, which leaves when the message is complete or the step is over. */
  readonly unsent: Buffer[];
  /** The segments that the other end hasn't taken yet, in order. */
  readonly underWay: Segment[];
  hasEnded: boolean;
}

export class TcpConnection {
  /** The connection's number among the open ones between its two processes, from 1. Diagrams show it. */
  readonly nth: number;
  readonly #wire: Wire;
  readonly #parties: readonly [Party, Party];
  readonly #addresses: Addresses;
  /** A `broken` connection carries nothing more, and its ends will be told. Those of a `hung` one never are. */
  #state: 'connecting' | 'open' | 'broken' | 'hung' = 'connecting';
  /** Chosen by the first bytes. */
  #narrator: Narrator | undefined;
  /** The id of the client's latest request, and the ids of those that it still waits for. */
  #latestId = '';
  readonly #unanswered = new Set<string>();

  constructor(wire: Wire, machines: readonly [Machine, Machine], addresses: Addresses) {
    const [client, server] = machines;
    const partyOf = (machine: Machine): Party => ({
      machine,
      end: undefined,
      unsent: [],
      underWay: [],
      hasEnded: false,
    });
    this.#wire = wire;
    this.#parties = [partyOf(client), partyOf(server)];
    this.#addresses = addresses;
    const others = wire.connections.filter((each) => each.#isOpenBetween(client, server));
    this.nth = firstFreeNumber(others);
  }

  /** Begins the handshake. Returns the carrier of the client's end. */
  dial(end: DialingEnd): Carrier {
    this.#parties[CLIENT].end = end;
    const type = onConnection(this.nth, 'connect');
    this.#send(CLIENT, 'connect', { type, $request: this.#newRequestId(), $minor: true });
    return this.#carrierFor(CLIENT);
  }

  #isOpenBetween(client: Machine, server: Machine): boolean {
    const [{ machine, end }, other] = this.#parties;
    return end !== undefined && machine === client && other.machine === server;
  }

  #newRequestId(): string {
    this.#latestId = nextRequestId(this.#parties[CLIENT].machine);
    this.#unanswered.add(this.#latestId);
    return this.#latestId;
  }

  // ── Sending ────────────────────────────────────────────────────────────────────────────────────

  #carrierFor(side: Side): Carrier {
    const party = this.#parties[side];
    const flush = () => {
      if (party.unsent.length === 0 || party.machine.hasCrashed) return;
      this.#send(side, Buffer.concat(party.unsent.splice(0)), this.#narrator!.caption(side));
    };
    const finish = (content: 'end' | 'reset') => {
      flush();
      // If the process has crashed with that last message, `crashed` closes the connection.
      if (party.machine.hasCrashed || (party.hasEnded && content === 'end')) return;
      party.hasEnded = true;
      const type = `${content === 'end' ? 'closes' : 'resets'} the connection of ${this.#latestId}`;
      // Nobody is left to tell.
      if (!this.#parties[otherSide(side)].end && this.#state !== 'connecting') return;
      this.#send(side, content, content === 'end' ? { type, $minor: true } : { type });
    };
    const leave = (content: 'end' | 'reset') => {
      finish(content);
      if (!party.machine.hasCrashed) party.end = undefined;
    };
    return {
      write: (bytes) => {
        this.#narrator ??= narratorFor(bytes, side, {
          nth: this.nth,
          run: this.#wire,
          newRequestId: () => this.#newRequestId(),
        });
        party.unsent.push(bytes);
        // A whole message leaves at once, so that a crash can come between it and what its process does next.
        if (!this.#narrator.read(side, bytes)) return this.#wire.stepEnd.add(flush);
        this.#wire.stepEnd.delete(flush);
        flush();
      },
      end: () => finish('end'),
      close: () => leave('end'),
      reset: () => leave('reset'),
    };
  }

  #send(from: Side, content: Segment['content'], caption: Caption): void {
    const { machine, underWay } = this.#parties[from];
    if (machine.hasCrashed) return;
    if (this.#state === 'broken' || this.#state === 'hung') {
      if (Buffer.isBuffer(content))
        machine.remark(`sends ${caption.type} on a connection that is already dead`);
      return;
    }
    const id = `~${this.#wire.segmentCount}`;
    const segment = {
      id,
      connection: this,
      from,
      content,
      caption,
      sentMs: this.#wire.nowMs,
      hasArrived: false,
    };
    underWay.push(segment);
    this.#wire.post(segment, machine, this.#parties[otherSide(from)].machine);
  }

  // ── Receiving ──────────────────────────────────────────────────────────────────────────────────

  /** Called in the step in which a segment reaches its machine, which may be too early, or for a second time. */
  received(segment: Segment): void {
    segment.hasArrived = true;
    const { underWay } = this.#parties[segment.from];
    while (underWay[0]?.hasArrived) {
      const segments = underWay.slice(0, this.#countJoined(underWay));
      if (!segments.every(({ hasArrived }) => hasArrived)) return;
      underWay.splice(0, segments.length);
      for (const { caption } of segments)
        if (caption.$response) this.#unanswered.delete(caption.$response);
      const contents = segments.map(({ content }) => content);
      this.#handOver(
        segment.from,
        contents.length > 1 ? this.#wire.chunking.join(contents as Buffer[]) : contents[0]!,
      );
    }
  }

  /** How many of these segments are read as one chunk: those that were written at the same time, or have piled up. */
  #countJoined(underWay: readonly Segment[]): number {
    const firstMs = underWay[0]!.sentMs;
    const apart = underWay.findIndex(
      ({ content, sentMs, hasArrived }) =>
        !Buffer.isBuffer(content) || !(hasArrived || sentMs === firstMs),
    );
    const together = apart < 0 ? underWay.length : apart;
    return together > 1 && this.#wire.chunking.joins() ? together : 1;
  }

  #handOver(from: Side, content: Segment['content']): void {
    const party = this.#parties[otherSide(from)];
    const { end } = party;
    if (content === 'connect') return this.#accept();
    if (content === 'end') return end?.receiveEnd();
    if (content === 'accept') return (end as DialingEnd | undefined)?.connected();
    if (content === 'refuse' || content === 'reset') {
      this.#state = 'broken';
      party.end = undefined;
      return end?.fail(content === 'refuse' ? 'ECONNREFUSED' : 'ECONNRESET');
    }
    // A system answers bytes for a closed socket with a reset.
    if (end === undefined) this.#failLater(from, 'ECONNRESET', NOTICE_MS);
    else end.receive(content);
  }

  #accept(): void {
    const party = this.#parties[SERVER];
    const { local, remote } = this.#addresses;
    const listener = this.#wire.listenerAt(party.machine, remote.port);
    const $response = this.#latestId;
    if (listener === undefined) {
      this.#wire.remarkOnClosedPort(party.machine, remote.port);
      this.#send(SERVER, 'refuse', { type: 'connection refused', $response });
      return;
    }
    if (this.#state === 'connecting') this.#state = 'open';
    this.#send(SERVER, 'accept', { type: 'connected', $response, $minor: true });
    let hasLeft = false;
    const carrier = this.#carrierFor(SERVER);
    const watched = (leave: () => void) => () => {
      hasLeft = true;
      leave();
    };
    // The server may close its end before it has returned it.
    const { close, reset } = carrier;
    const end = listener.accept(
      { ...carrier, close: watched(close), reset: watched(reset) },
      { local: remote, remote: local },
    );
    if (!hasLeft) party.end = end;
  }

  // ── Faults ─────────────────────────────────────────────────────────────────────────────────────

  /** Decides what both ends see of a lost segment. `why` is the reason that the trace gives. */
  lost(segment: Segment, why: unknown, hadLeft: boolean): void {
    if (segment.hasArrived || this.#state === 'broken' || this.#state === 'hung') return;
    const { from, content } = segment;
    const symptom = symptomOf(why);
    this.#state = symptom === 'hang' ? 'hung' : 'broken';
    // Nothing behind the gap is handed over, and neither is a duplicate of the lost segment.
    const { underWay } = this.#parties[from];
    underWay.length = Math.max(0, underWay.indexOf(segment));
    if (typeof symptom === 'number') return this.#answerAsGateway(symptom, from === SERVER);
    const half = hadLeft ? this.#halfOf(segment) : undefined;
    if (half) this.#handOverLater(from, half, `only half of ${segment.caption.type} arrives`);
    if (symptom === 'hang') return;
    const isRefused = content === 'connect' && why !== LOST;
    for (const side of [CLIENT, SERVER] as const) {
      if (why === CUT) this.#failLater(side, 'ETIMEDOUT', this.#wire.partitionNoticeMs);
      else
        this.#failLater(
          side,
          isRefused ? 'ECONNREFUSED' : 'ECONNRESET',
          NOTICE_MS + (half ? 1 : 0),
        );
    }
  }

  /** When a process crashes, its system closes its sockets, behind the bytes that are already on their way. */
  crashed(index: number): void {
    const sides = ([CLIENT, SERVER] as const).filter(
      (side) => this.#parties[side].machine.index === index && this.#parties[side].end,
    );
    for (const side of sides) this.#parties[side].end = undefined;
    for (const from of sides) {
      const party = this.#parties[from];
      if (party.hasEnded || this.#state === 'broken' || this.#state === 'hung') continue;
      party.hasEnded = true;
      this.#handOverLater(from, 'end', 'connection closed');
    }
  }

  #answerAsGateway(status: GatewayStatus, wasForwarded: boolean): void {
    const { title, bytes } = gatewayBytes(status, wasForwarded);
    this.#later(NOTICE_MS, () => {
      this.#step(CLIENT, this.#labelFor(CLIENT, title), (end) => {
        end.receive(bytes);
        this.#parties[CLIENT].end?.receiveEnd();
      });
    });
    this.#later(NOTICE_MS, () =>
      this.#step(SERVER, this.#labelFor(SERVER, 'connection closed'), (end) => end.receiveEnd()),
    );
  }

  /** Of a lost message, the first half may still arrive. In HTTP, that's the head and half of the body. */
  #halfOf({ id, content }: Segment): Buffer | undefined {
    if (!Buffer.isBuffer(content) || !breaksWithinBody(id)) return undefined;
    const bodyAt = this.#narrator?.headLengthOf?.(content) ?? 0;
    const length = bodyAt + ((content.length - bodyAt) >> 1);
    return length > 0 && length < content.length ? content.subarray(0, length) : undefined;
  }

  /** Puts something behind the segments that are under way. It's no message, so the receiver gets a step for it. */
  #handOverLater(from: Side, content: Segment['content'], what: string): void {
    const to = otherSide(from);
    const segment = {
      id: '',
      connection: this,
      from,
      content,
      caption: { type: what },
      sentMs: this.#wire.nowMs,
      hasArrived: false,
    };
    this.#parties[from].underWay.push(segment);
    this.#later(NOTICE_MS, () => {
      // The client's `connect` may still be on its way, and the server has no end before that.
      if (this.#parties[to].end === undefined) segment.hasArrived = true;
      else this.#step(to, this.#labelFor(to, what), () => this.received(segment));
    });
  }

  #failLater(side: Side, code: SocketError, afterMs: number): void {
    this.#later(afterMs, () =>
      this.#step(side, this.#labelFor(side, FAILURES[code]), (end) => {
        this.#parties[side].end = undefined;
        end.fail(code);
      }),
    );
  }

  #later(afterMs: number, act: () => void): void {
    const { simulation } = this.#wire;
    simulation.faultAt(simulation.nowMs + afterMs, act);
  }

  /** Runs `act` as a step of an end's process, if that end is still there. A paused process takes the step later. */
  #step(side: Side, label: string, act: (end: SocketEnd) => void): void {
    const party = this.#parties[side];
    if (party.end)
      this.#wire.simulation.call(party.machine.id, label, () => party.end && act(party.end));
  }

  /** A step's label, such as `billing #3: connection reset`. The timeline finds the request in it (exchanges.ts). */
  #labelFor(side: Side, what: string): string {
    const [{ machine: client }, { machine: server }] = this.#parties;
    if (side === SERVER) return `serving ${client.id}'s ${this.#latestId}: ${what}`;
    const [waitsFor] = this.#unanswered;
    const name = serverOnConnection(this.nth, server.id);
    return waitsFor ? `${name} ${waitsFor}: ${what}` : `${name} after ${this.#latestId}: ${what}`;
  }
}

const FAILURES: Record<SocketError, string> = {
  ECONNREFUSED: 'connection refused',
  ECONNRESET: 'connection reset',
  ETIMEDOUT: 'connection timed out',
};
