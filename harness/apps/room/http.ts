// The small HTTP layer below both servers of a room (see room-server.ts). A route gets its request as a string such as
// `GET /path`, and returns an `HttpReply`. This file finds a port, sets the headers, and turns errors into replies.
import { once } from 'node:events';
import { createReadStream, statSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { pipeline } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { isBlocked } from './address.ts';
import { UserError } from '../../base/user-error.js';
import { bodyOf, TooLong } from '../../workspace/system/request-body.ts';
import { listen } from '../../workspace/system/localhost.ts';
import { formatBytes, LIMITS } from '../../teaching/attempt/limits.ts';
import { RequestRate } from './request-rate.ts';

/** The response to a request. */
export interface HttpReply {
  readonly status?: number;
  readonly type: string;
  /** A text, the path of a file if it's long, or a source of events. */
  readonly body: string | { readonly path: string } | EventFeed;
  /** The path of a redirect. The request's query is appended to it. */
  readonly location?: string;
  /** The body in gzip, for clients that accept that. */
  readonly zipped?: Buffer;
  /** Sends a content security policy that only lets our own scripts run. It's for pages that show what others wrote. */
  readonly isStrict?: boolean;
}

/** Starts sending events to one client. Returns a function that stops them. */
type EventFeed = (send: (value: object) => void) => () => void;

/** A page, a script or a style. It's the same for everybody, so it's zipped only once. */
export function asset(type: string, body: string, isStrict = false): HttpReply {
  return { type, body, zipped: gzipSync(body), isStrict };
}

export function json(value: object): HttpReply {
  return { type: 'application/json', body: JSON.stringify(value) };
}

/** Server-sent events: the response stays open, and each event is a line of JSON. */
export function eventStream(feed: EventFeed): HttpReply {
  return { type: 'text/event-stream', body: feed };
}

export function text(status: number, body: string): HttpReply {
  return { status, type: 'text/plain', body: `${body}\n` };
}

/**
 * Replies with a page if the request (`typed`) has exactly the route's spelling (`asked`), and otherwise redirects
 * there. The page's script and its stored drafts depend on the exact path.
 */
export function replyOrRedirect(reply: HttpReply, typed: string, asked: string): HttpReply {
  return typed === asked ? reply : { ...text(302, ''), location: asked.replace('GET ', '') };
}

/** A server that listens. */
export interface Listening {
  readonly port: number;
  close(): void;
}

/**
 * Starts a server at an address of this machine, on the first of `ports` that's free and that browsers don't block.
 * Port 0 means any free port. `answer` gets each request as `GET /path`, a function that reads the body up to a
 * number of bytes, and whether a page of another origin sent it. If it returns undefined, the reply is a 404.
 *
 * @throws UserError if it can't listen there
 */
export async function serveHttp(
  address: string,
  ports: readonly number[],
  answer: (
    asked: string,
    body: (most: number) => Promise<string>,
    isCrossOrigin: boolean,
  ) => Promise<HttpReply | undefined>,
): Promise<Listening> {
  const rate = new RequestRate();
  const server = createServer({ requestTimeout: TIMEOUT_MS }, (request, response) => {
    if (!rate.admit(request.socket.remoteAddress ?? '', performance.now()))
      return write(request, response.setHeader('retry-after', 10), text(429, TOO_MANY));
    const [path] = (request.url ?? '').split('?');
    answer(
      `${request.method} ${path}`,
      (most) => bodyOf(request, most),
      comesFromOtherOrigin(request),
    )
      .then((reply) => write(request, response, reply ?? text(404, 'There is nothing here.')))
      .catch((error: unknown) => {
        response.setHeader('connection', 'close');
        write(request, response, refusal(error));
      });
  });
  server.maxConnections = MAX_CONNECTIONS;
  return {
    port: await listenAtAny(server, address, ports),
    close: () => void server.close().closeAllConnections(),
  };
}

/** The browser's own verdict comes first, because a forwarded port changes the host. */
function comesFromOtherOrigin({ headers }: IncomingMessage): boolean {
  const { origin, host, 'sec-fetch-site': site } = headers;
  if (site !== undefined) return site !== 'same-origin';
  return origin !== undefined && origin !== `http://${host}`;
}

async function listenAtAny(
  server: Server,
  address: string,
  [port = 0, ...others]: readonly number[],
): Promise<number> {
  try {
    const got = await listen(server, port, address);
    if (!isBlocked(got)) return got;
    await once(server.close(), 'close');
    return await listenAtAny(server, address, others);
  } catch (error) {
    if (others.length > 0) return listenAtAny(server, address, others);
    const { code, message } = error as NodeJS.ErrnoException;
    const why = code === 'EADDRINUSE' ? 'Another program uses it' : message;
    throw new UserError(
      `Port ${port} can't be had: ${why}.`,
      `npm run room -- --address ${address}`,
    );
  }
}

function refusal(error: unknown): HttpReply {
  if (error instanceof TooLong) return text(413, `That has more than ${formatBytes(error.limit)}.`);
  // Such as a full disk.
  if (error instanceof UserError) return text(500, error.message);
  return text(400, 'Not understood.');
}

function write(request: IncomingMessage, response: ServerResponse, reply: HttpReply): void {
  const { status = 200, type, body, zipped, isStrict = false, location } = reply;
  if (location) response.setHeader('location', location + (/\?.*/.exec(request.url ?? '') ?? ''));
  response.setHeader('content-type', `${type}; charset=utf-8`);
  response.setHeader('cache-control', 'no-store');
  response.setHeader('x-content-type-options', 'nosniff');
  response.setHeader('referrer-policy', 'no-referrer');
  if (isStrict) response.setHeader('content-security-policy', STRICT);
  if (typeof body === 'function') {
    const stop = body((value) => response.write(`data: ${JSON.stringify(value)}\n\n`));
    response.once('close', stop);
  } else if (typeof body !== 'string') {
    response.writeHead(status, { 'content-length': statSync(body.path).size });
    // If the file can't be read after all, only this request ends.
    pipeline(createReadStream(body.path), response, () => {});
  } else if (zipped && /\bgzip\b/.test(String(request.headers['accept-encoding']))) {
    response.writeHead(status, { 'content-encoding': 'gzip' }).end(zipped);
  } else response.writeHead(status).end(body);
}

const STRICT =
  "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; frame-src 'self'; img-src data:; font-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
const TOO_MANY = `This address has sent more than ${LIMITS.requestsPerTenSeconds} requests in ten seconds. Wait a moment.`;
const TIMEOUT_MS = 10_000;
/** Enough for a full room, in which each browser opens up to six connections. */
const MAX_CONNECTIONS = 4_000;
