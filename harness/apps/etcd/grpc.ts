import {
  createServer,
  type Http2Server,
  type Http2Session,
  type ServerHttp2Stream,
} from 'node:http2';
import { framed, Frames } from './frames.ts';
import { type GrpcResponse, methods, type Name, pathOf, type GrpcRequest } from './messages.ts';
import { decode, encode } from './protobuf.ts';
import { GrpcError } from './grpc-error.ts';

/** One gRPC call. Most are unary, and a streaming one may go on for hours. */
export interface GrpcCall {
  answer(answer: GrpcResponse<Name>): void;
  /** The client doesn't read fast enough. More answers would pile up in memory. */
  isFull(): boolean;
}

export interface GrpcHandler {
  /** If it throws or rejects, the call ends with that error. `bytes` is the size of the request. */
  asked(question: GrpcRequest<Name>, bytes: number): Promise<void> | void;
  /** The client has read everything. */
  drained?(): void;
  /** The client has gone. */
  left?(): void;
}

type Open = (name: Name, call: GrpcCall) => GrpcHandler;

/** Gets each call with the header `hasleader`, and may refuse it at any time. Returns what to do when the call is over. */
type NeedsLeader = (refuse: (error: GrpcError) => void) => () => void;

/** A gRPC server: length-prefixed messages over HTTP/2, with the status in the trailers. */
export function grpcServer(open: Open, needsLeader?: NeedsLeader): Http2Server {
  const server = createServer({ maxSessionMemory: SESSION_MB }).on('session', dropIfSilent);
  return server.on('stream', (stream, headers) => {
    // The client may go away at any time, and then `close` says so.
    stream.on('error', ignore);
    if (stream.destroyed || stream.closed) return;
    stream.respond(HEADERS, { waitForTrailers: true });
    const { ':path': path = '' } = headers;
    const name = NAMES.get(path);
    if (name === undefined) return end(stream, unknown(path));
    if (needsLeader !== undefined && headers['hasleader'] === 'true')
      stream.on(
        'close',
        needsLeader((error) => end(stream, error)),
      );
    new OpenCall(stream, name, open).hear();
  });
}

/**
 * After some garbage, Node stops reading a connection and tells no listener. It doesn't even notice that the client
 * hangs up. Only a ping finds that out.
 */
function dropIfSilent(session: Http2Session): void {
  let unanswered = 0;
  const timer = setInterval(() => {
    if (session.destroyed || unanswered++ >= MAX_PINGS) session.destroy();
    else session.ping((error) => void (error === null && (unanswered = 0)));
  }, PING_MS).unref();
  session.on('close', () => clearInterval(timer));
}

/** Backpressure: reads requests only as fast as they are answered, and as the client reads the answers. */
class OpenCall implements GrpcCall {
  readonly #stream: ServerHttp2Stream;
  readonly #name: Name;
  readonly #listener: GrpcHandler;
  readonly #frames = new Frames(MAX_BYTES);
  /** Whether it's a streaming call. */
  readonly #isLong: boolean;
  #isAsked = false;
  #unanswered = 0;

  constructor(stream: ServerHttp2Stream, name: Name, open: Open) {
    this.#stream = stream;
    this.#name = name;
    this.#isLong = name === 'Watch' || name === 'LeaseKeepAlive';
    this.#listener = open(name, this);
  }

  hear(): void {
    this.#stream.on('data', (piece: Buffer) => {
      if (!this.#wantsMore) return;
      this.#frames.add(piece);
      this.#goOn();
    });
    this.#stream.on('end', () => this.#goOn());
    if (!this.#isLong) return;
    this.#stream.on('close', () => this.#listener.left?.());
    // A paused stream wouldn't close until the rest is read.
    this.#stream.on('aborted', () => this.#stream.resume());
    this.#stream.on('drain', () => {
      this.#listener.drained?.();
      this.#goOn();
    });
  }

  answer(answer: GrpcResponse<Name>): void {
    if (!this.#stream.writable) return;
    const frame = framed(encode(methods[this.#name][1], answer));
    if (this.#isLong) this.#stream.write(frame);
    else end(this.#stream, undefined, frame);
  }

  isFull(): boolean {
    return !this.#stream.writable || this.#stream.writableLength > MAX_UNREAD_BYTES;
  }

  get #wantsMore(): boolean {
    return this.#stream.writable && (this.#isLong || !this.#isAsked);
  }

  #goOn(): void {
    try {
      while (this.#wantsMore) {
        if (this.isFull() || this.#unanswered >= MAX_UNANSWERED) return void this.#stream.pause();
        const message = this.#frames.take();
        if (message === undefined) return this.#wait();
        this.#ask(message);
      }
    } catch (error) {
      this.#refuse(error);
    }
  }

  #ask(message: Buffer): void {
    this.#isAsked = true;
    const answered = this.#listener.asked(decode(methods[this.#name][0], message), message.length);
    if (answered === undefined) return;
    this.#unanswered++;
    answered.then(
      () => {
        this.#unanswered--;
        this.#goOn();
      },
      (error: unknown) => this.#refuse(error),
    );
  }

  /** No request is complete. A watch goes on even if the client has no more to say. */
  #wait(): void {
    if (!this.#stream.readableEnded) return void this.#stream.resume();
    if (this.#frames.length > 0 || !this.#isLong) throw new GrpcError('malformed');
    if (this.#name !== 'Watch' && this.#unanswered === 0) end(this.#stream);
  }

  #refuse(error: unknown): void {
    this.#frames.clear();
    end(this.#stream, error instanceof GrpcError ? error : new GrpcError('malformed'));
  }
}

function end(stream: ServerHttp2Stream, error?: GrpcError, last?: Buffer): void {
  if (!stream.writable) return;
  const outcome = error && { 'grpc-status': error.code, 'grpc-message': error.message };
  stream.on('wantTrailers', () => stream.sendTrailers(outcome ?? FINE));
  stream.end(last);
  // A client that is still sending has to get rid of it before it hears anything.
  stream.resume();
}

/** In the words of gRPC. It also fits the calls that only the real etcd has. */
function unknown(path: string): GrpcError {
  const [, service = '', method = ''] = /^\/([\w.]{1,100})\/(\w{1,100})$/.exec(path) ?? [];
  const isKnown = [...NAMES.keys()].some((each) => each.startsWith(`/${service}/`));
  const words = isKnown
    ? `unknown method ${method} for service ${service}`
    : `unknown service ${service}`;
  return new GrpcError({ code: UNIMPLEMENTED, words: words.trim() });
}

function ignore(): void {}

const NAMES = new Map((Object.keys(methods) as Name[]).map((name) => [pathOf(name), name]));
const HEADERS = { 'content-type': 'application/grpc' };
const FINE = { 'grpc-status': 0 };
const UNIMPLEMENTED = 12;
/** In a request. etcd doesn't even read a larger one. */
const MAX_BYTES = 2 * 1024 * 1024;
/** For each call. One answer can go beyond it. */
const MAX_UNREAD_BYTES = 256 * 1024;
/** Keep-alives of one call. They share an entry of the log, so one at a time would be slow. */
const MAX_UNANSWERED = 200;
/** While a connection has more to send, it takes no new call. Node's 10 MB are only ten large values. */
const SESSION_MB = 256;
/** A client has 20 seconds to answer a ping, as with etcd's `--grpc-keepalive-timeout`. */
const PING_MS = 10_000;
const MAX_PINGS = 2;
