// Node's `fetch` keeps a connection open after a response, and uses it for its next request to that origin. The server
// closes idle connections, too, and the news of that takes time. So a request may leave on a connection that's closed
// when it arrives, which fails although both ends are healthy.
import type { Machine } from '../../engine/simulator/machine.ts';
import type { Accept } from '../tcp/ends.ts';
import type { TcpNetwork } from '../tcp/network.ts';
import { NOTICE_MS } from '../transport.ts';
import { ServerConnection } from './through-socket.ts';
import { type Head, headerOf, type WireRequest } from './wire.ts';

/** A connection of `fetch` that may carry one request after the other. */
export interface KeptConnection {
  readonly client: Machine;
  readonly server: Machine;
  readonly origin: string;
  readonly onServer: ServerConnection;
  /** The id of its latest request. */
  latestId: string;
  /** The client uses it again before this time. It's 0 while the connection is busy or given up. */
  idleUntilMs: number;
  /** When the server has closed it, or has crashed. */
  closedMs: number;
}

/** The kept connections of all processes in one run. */
export class KeepAlivePool {
  readonly #network: TcpNetwork;
  readonly #all = new Set<KeptConnection>();

  constructor(network: TcpNetwork) {
    this.#network = network;
  }

  open(
    ends: Pick<KeptConnection, 'client' | 'server' | 'origin' | 'latestId'>,
    accept: Accept,
  ): KeptConnection {
    const kept = {
      ...ends,
      onServer: new ServerConnection(accept, true),
      idleUntilMs: 0,
      closedMs: Infinity,
    };
    kept.onServer.onClose = () => (kept.closedMs = this.#network.nowMs);
    this.#all.add(kept);
    return kept;
  }

  /** Takes a connection that's idle and, as far as the client knows, still open. */
  take(client: Machine, origin: string, id: string): KeptConnection | undefined {
    const { nowMs } = this.#network;
    for (const kept of this.#all) {
      if (kept.closedMs + NOTICE_MS <= nowMs) this.#all.delete(kept);
      else if (kept.client === client && kept.origin === origin && nowMs < kept.idleUntilMs)
        return Object.assign(kept, { idleUntilMs: 0, latestId: id });
    }
    return undefined;
  }

  /** Gives a connection back. The client closes it after `idleMs`, unless it has used it again by then. */
  release(kept: KeptConnection, idleMs: number): void {
    const { client, server, latestId, onServer } = kept;
    kept.idleUntilMs = this.#network.nowMs + idleMs;
    this.#network.at(kept.idleUntilMs + NOTICE_MS, () => {
      const isDue = () => kept.latestId === latestId && kept.closedMs === Infinity;
      const label = `after ${latestId}: ${client.id} ${IDLE_CLOSE}`;
      if (isDue())
        this.#network.simulation.call(server.id, label, () => isDue() && onServer.hangUp());
    });
  }

  crashed(index: number): void {
    const { nowMs } = this.#network;
    for (const kept of this.#all) {
      if (kept.server.index === index) kept.closedMs = Math.min(kept.closedMs, nowMs);
      if (kept.client.index === index && nowMs < kept.idleUntilMs) this.release(kept, 0);
    }
  }
}

/** How long Node's `fetch` keeps a connection after this response. */
export function keepAliveMsAfter(request: WireRequest, head: Head): number {
  const closes = [request, head].some((each) => /close/i.test(headerOf(each, 'connection') ?? ''));
  if (closes || request.method === 'HEAD') return 0;
  const [, seconds] = /timeout=(\d+)/.exec(headerOf(head, 'keep-alive') ?? '') ?? [];
  if (seconds === undefined) return DEFAULT_IDLE_MS;
  return Math.max(0, Math.min(Number(seconds) * 1_000 - MARGIN_MS, MAX_IDLE_MS));
}

/** The end of the label of the step in which a server learns that a client has closed a connection. */
export const IDLE_CLOSE = 'closes its idle connection';
/** undici's `keepAliveTimeout`, `keepAliveTimeoutThreshold` and `keepAliveMaxTimeout`. */
const DEFAULT_IDLE_MS = 4_000;
const MARGIN_MS = 2_000;
const MAX_IDLE_MS = 600_000;
