// Hands a request of the simulated `fetch` to a server that expects a socket, such as an Express app. The request has
// already crossed the network, so this socket lies within the server's machine.
import type { ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Accept, Carrier, SocketEnd } from '../tcp/ends.ts';
import type { SocketHandle } from '../tcp/handle.ts';
import { HttpParser } from './parser.ts';
import {
  type End,
  hasBody,
  headBytes,
  headerOf,
  type WireRequest,
  type WireServer,
} from './wire.ts';

/** Opens a connection to `accept` for each request. */
export function throughSocket(accept: Accept): WireServer {
  return (...args) => new ServerConnection(accept, false).answer(...args);
}

/** A connection to a server's listener. It writes requests there, and parses what comes back into responses. */
export class ServerConnection {
  /** Called when the server closes the connection. */
  onClose = () => {};
  isOpen = true;
  readonly #accept: Accept;
  readonly #isKeptAlive: boolean;
  #end: SocketEnd | undefined;
  /** Gets what the server does in answer to the latest request. */
  #reader!: { write(bytes: Buffer): void; close(how: End): void };

  constructor(accept: Accept, isKeptAlive: boolean) {
    this.#accept = accept;
    this.#isKeptAlive = isKeptAlive;
  }

  readonly answer: WireServer = (request, output, signal) =>
    new Promise((resolve) => {
      let response: ServerResponse | undefined;
      let isFinal = false;
      let isComplete = false;
      const parser = new HttpParser('responses', {
        head({ startLine: [, code, statusText], headers }) {
          const status = Number(code);
          // Node skips hints such as 103. It refuses 100 and 101, for which it hasn't asked.
          isFinal = status <= 101 || status >= 200;
          if (isFinal && !isComplete) output.writeHead({ status, statusText, headers });
          return status >= 200 && hasBody(request.method, { status }) ? undefined : 'no body';
        },
        body: (chunk) => isComplete || output.write(chunk),
        end: () => (isComplete ||= isFinal),
      });
      const finish = () => {
        resolve('complete');
        if (!this.#isKeptAlive) this.#socket?.destroy();
      };
      this.#reader = {
        write: (bytes) => {
          if (!parser.write(bytes) && !isComplete) resolve('malformed response');
          // Node's own server says when a response is over, even if its length was announced wrongly.
          response ??= Reflect.get(Object(this.#socket), '_httpMessage')?.prependOnceListener(
            'finish',
            finish,
          );
          if (isComplete && !response) finish();
        },
        close: (how) =>
          resolve(
            how === 'connection closed' && (isComplete || parser.readsToClose) ? 'complete' : how,
          ),
      };
      this.#end ??= this.#open(request.url);
      if (this.#socket && request.url.protocol === 'https:')
        Reflect.set(this.#socket, 'encrypted', true);
      signal.addEventListener('abort', () => this.hangUp());
      this.#end.receive(bytesOf(request));
    });

  /** Tells the server that the client has closed the connection. */
  hangUp(): void {
    this.#end?.receiveEnd();
  }

  /** Undefined if a server writes before `accept` has returned. */
  get #socket(): Socket | undefined {
    return (this.#end as Partial<SocketHandle> | undefined)?.socket;
  }

  #open(url: URL): SocketEnd {
    const closeWith = (how: End) => () => {
      if (this.isOpen) this.onClose();
      this.isOpen = false;
      this.#reader.close(how);
    };
    const carrier: Carrier = {
      write: (bytes) => this.#reader.write(bytes),
      end: closeWith('connection closed'),
      close: closeWith('connection closed'),
      reset: closeWith('connection reset'),
    };
    const local = { address: '127.0.0.1', port: Number(url.port || 80) };
    return this.#accept(carrier, { local, remote: { ...local, port: 0 } });
  }
}

function bytesOf(request: WireRequest): Buffer {
  const { method, url, headers, body } = request;
  const head = headBytes(`${method} ${url.pathname}${url.search} HTTP/1.1`, headers);
  if (body === null) return head;
  if (headerOf(request, 'transfer-encoding') === undefined) return Buffer.concat([head, body]);
  const [before, after] = [`${body.length.toString(16)}\r\n`, '\r\n0\r\n\r\n'];
  return Buffer.concat([head, Buffer.from(before), body, Buffer.from(after)]);
}
