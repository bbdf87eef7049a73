// A minimal gRPC server on Node's HTTP/2, for our etcd. It finds each call's method by its path, decodes the requests,
// passes them to a `GrpcHandler` from own-etcd.ts, and encodes the answers. It supports unary calls and bidirectional
// streams, with backpressure in both directions.
import {
  createServer,
  type Http2Server,
  type Http2Session,
  type ServerHttp2Stream,
} from 'node:http2';
import { frameMessage, Frames } from './frames.ts';
import { type GrpcResponse, methods, type Name, grpcPathOf, type GrpcRequest } from './messages.ts';
import { decode, encode } from './protobuf.ts';
import { GrpcError } from './grpc-error.ts';

/** One gRPC call. Most are unary, and a streaming one may go on for hours. */
export interface GrpcCall {
  answer(answer: GrpcResponse<Name>): void;
  /** Whether the client reads too slowly, so that more answers would pile up in memory. */
  isFull(): boolean;
}

/** The application's side of one call. */
export interface GrpcHandler {
  /** Handles a request of `bytes` bytes. If this throws or rejects, the call ends with that error. */
  asked(question: GrpcRequest<Name>, bytes: number): Promise<void> | void;
  /** Called when the client of a streaming call has read all answers so far. */
  drained?(): void;
  /** Called when a streaming call has closed. */
  left?(): void;
}

type Open = (name: Name, call: GrpcCall) => GrpcHandler;

/**
 * Gets each call whose header `hasleader` says that it needs a leader, and may refuse it at any time. Returns a
 * function to call when the call is over.
 */
type NeedsLeader = (refuse: (error: GrpcError) => void) => () => void;

/** A gRPC server: length-prefixed messages over HTTP/2, with the status in the trailers. */
export function grpcServer(open: Open, needsLeader?: NeedsLeader): Http2Server {
  const server = createServer({ maxSessionMemory: SESSION_MB }).on('session', dropIfSilent);
  return server.on('stream', (stream: ServerHttp2Stream, headers) => {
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
 * Pings a connection regularly, and closes it if there's no answer. After some garbage, Node stops reading a connection
 * and tells no listener. It doesn't even notice that the client hangs up, so only a ping finds that out.
 */
function dropIfSilent(session: Http2Session): void {
  let unanswered = 0;
  const timer = setInterval(() => {
    if (session.destroyed || unanswered++ >= MAX_PINGS) session.destroy();
    else session.ping((error) => void (error === null && (unanswered = 0)));
  }, PING_MS).unref();
  session.on('close', () => clearInterval(timer));
}

/**
 * A call in progress. For backpressure, it reads requests only as fast as they're answered, and as the client reads the
 * answers.
 */
class OpenCall implements GrpcCall {
  readonly #stream: ServerHttp2Stream;
  readonly #name: Name;
  readonly #listener: GrpcHandler;
  readonly #frames = new Frames(MAX_BYTES);
  /** Whether this is a bidirectional stream, and not a unary call. */
  readonly #isStreaming: boolean;
  #isAsked = false;
  #unanswered = 0;

  constructor(stream: ServerHttp2Stream, name: Name, open: Open) {
    this.#stream = stream;
    this.#name = name;
    this.#isStreaming = name === 'Watch' || name === 'LeaseKeepAlive';
    this.#listener = open(name, this);
  }

  hear(): void {
    this.#stream.on('data', (piece: Buffer) => {
      if (!this.#wantsMore) return;
      this.#frames.add(piece);
      this.#readRequests();
    });
    this.#stream.on('end', () => this.#readRequests());
    if (!this.#isStreaming) return;
    this.#stream.on('close', () => this.#listener.left?.());
    // A paused stream wouldn't close until the rest is read.
    this.#stream.on('aborted', () => this.#stream.resume());
    this.#stream.on('drain', () => {
      this.#listener.drained?.();
      this.#readRequests();
    });
  }

  answer(answer: GrpcResponse<Name>): void {
    if (!this.#stream.writable) return;
    const frame = frameMessage(encode(methods[this.#name][1], answer));
    if (this.#isStreaming) this.#stream.write(frame);
    else end(this.#stream, undefined, frame);
  }

  isFull(): boolean {
    return !this.#stream.writable || this.#stream.writableLength > MAX_UNREAD_BYTES;
  }

  get #wantsMore(): boolean {
    return this.#stream.writable && (this.#isStreaming || !this.#isAsked);
  }

  #readRequests(): void {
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
        this.#readRequests();
      },
      (error: unknown) => this.#refuse(error),
    );
  }

  /**
   * Waits for more bytes when no request is complete, or ends the call if none can come. A watch goes on even if the
   * client has no more to say.
   */
  #wait(): void {
    if (!this.#stream.readableEnded) return void this.#stream.resume();
    if (this.#frames.length > 0 || !this.#isStreaming) throw new GrpcError('malformed');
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
  stream.on('wantTrailers', () => stream.sendTrailers(outcome ?? STATUS_OK));
  stream.end(last);
  // Discards the rest of the request, because a client that's still sending reads nothing until it has finished.
  stream.resume();
}

/** The error for an unknown path, in the words of gRPC. It also fits the calls that only the real etcd has. */
function unknown(path: string): GrpcError {
  const [, service = '', method = ''] = /^\/([\w.]{1,100})\/(\w{1,100})$/.exec(path) ?? [];
  const isKnown = [...NAMES.keys()].some((each) => each.startsWith(`/${service}/`));
  const words = isKnown
    ? `unknown method ${method} for service ${service}`
    : `unknown service ${service}`;
  return new GrpcError({ code: UNIMPLEMENTED, words: words.trim() });
}

function ignore(): void {}

const NAMES = new Map((Object.keys(methods) as Name[]).map((name) => [grpcPathOf(name), name]));
const HEADERS = { 'content-type': 'application/grpc' };
const STATUS_OK = { 'grpc-status': 0 };
const UNIMPLEMENTED = 12;
/** The size limit of a request. etcd doesn't even read a larger one. */
const MAX_BYTES = 2 * 1024 * 1024;
/** How many bytes of answers may wait for the client of one call. A single answer can go beyond that. */
const MAX_UNREAD_BYTES = 256 * 1024;
/** How many keep-alives of one call may be in progress. They share a log entry, so one at a time would be slow. */
const MAX_UNANSWERED = 200;
/**
 * The memory limit of an HTTP/2 session. While a connection has more than that to send, it takes no new call, and
 * Node's default of 10 MB is only ten large values.
 */
const SESSION_MB = 256;
/** A client has 20 seconds to answer a ping, as with etcd's `--grpc-keepalive-timeout`. */
const PING_MS = 10_000;
const MAX_PINGS = 2;
