// `serve()` makes a simulated process an HTTP server. It adapts each supported kind of app to one interface,
// `WireServer`, and registers that with the run's `Connections`.
import { METHODS, type RequestListener, STATUS_CODES } from 'node:http';
import type { Machine } from '../../engine/simulator/machine.ts';
import { RuleBroken } from '../../engine/simulator/rule-broken.ts';
import { culprit, running } from '../../engine/simulator/running.ts';
import { messageOf } from '../../engine/simulator/show.ts';
import { handlerResults } from '../../engine/simulator/thenable.ts';
import { isBug } from '../../engine/guarantee/system/bugs.ts';
import { Connections } from './connections.ts';
import { fromListener } from './listener.ts';
import { type End, type Output, overflows, readAll, type WireServer } from './wire.ts';

type Handler = (request: Request) => Response | Promise<Response>;
/** Loosely typed, so that a project needs no types of Node. */
// oxlint-disable-next-line typescript/no-explicit-any
type Listener = (request: any, response: any) => unknown;
type Fastify = { ready(): PromiseLike<unknown>; readonly routing: Listener };
type App = Handler | { readonly fetch: Handler } | Listener | Fastify;

/**
 * Lets the running process answer `fetch('http://its-name/…')`. Call it in `start()`, with a `(Request) => Response`
 * handler, an object that has one as `fetch`, a `(req, res)` listener of `node:http`, or a Fastify app. With a promise of one,
 * connections are refused until that is fulfilled.
 */
export function serve(app: Handler | { readonly fetch: Handler }): void;
export function serve(app: Listener | Fastify | Promise<App>): void;
export function serve(app: App | Promise<App>): void {
  const connections = Connections.active;
  if (connections === undefined)
    throw new RuleBroken("serve() only works in fuzz(), so call it in a process's start().");
  listen(connections, app);
}

function listen(connections: Connections, app: App | Promise<App>): void {
  if (isFastify(app)) return listen(connections, listenerOf(app));
  if (!(app instanceof Promise)) return connections.listen(behindParser(serverOf(app)));
  connections.listen(async () => 'connection refused');
  handlerResults.add(app.then((ready) => listen(connections, ready)));
}

function isFastify(app: unknown): app is Fastify {
  const { ready, routing } = (app ?? {}) as Partial<Fastify>;
  return typeof ready === 'function' && typeof routing === 'function';
}

async function listenerOf(app: Fastify): Promise<Listener> {
  await app.ready();
  return (request, response) => app.routing(request, response);
}

/** Wraps a server so that an unknown method gets 400 and oversized headers get 431, as from Node's own parser. */
function behindParser(server: WireServer): WireServer {
  return (request, output, signal) => {
    const { method, url } = request;
    if (!METHODS.includes(method)) return Promise.resolve(answer(output, 400));
    if (overflows(request, url.pathname + url.search)) return Promise.resolve(answer(output, 431));
    return server(request, output, signal);
  };
}

function answer(output: Output, status: number): End {
  output.writeHead({ status, statusText: STATUS_CODES[status] ?? '', headers: [] });
  return 'complete';
}

function serverOf(app: Exclude<App, Fastify>): WireServer {
  if (typeof app === 'function')
    return app.length > 1 ? fromListener(app as RequestListener) : fromHandler(app as Handler);
  if (typeof app?.fetch === 'function') return fromHandler((request) => app.fetch(request));
  throw new RuleBroken(
    'serve() takes (request) => response, an object with such a fetch, a (req, res) listener, or a Fastify app.',
  );
}

/**
 * Adapts a `(Request) => Response` handler. An error becomes a 500, or closes the connection if the response has begun.
 * An error that looks like a bug fails the run instead.
 */
function fromHandler(handler: Handler): WireServer {
  return async ({ url, ...sent }, output, signal) => {
    const request = new Request(url, { ...sent, signal } as RequestInit);
    let hasBegun = false;
    try {
      const response = await handler(request);
      if (typeof response?.status !== 'number')
        throw new RuleBroken(
          `${culprit()}'s handler returned no Response for ${request.method} ${url.pathname}.`,
          'nowhere',
        );
      if (response.type === 'error') return 'connection closed';
      const { status } = response;
      const statusText = response.statusText || (STATUS_CODES[status] ?? '');
      output.writeHead({ status, statusText, headers: [...response.headers] });
      hasBegun = output.isStreaming;
      const reader = response.body?.getReader();
      // Without a client, an endless stream would go on for ever.
      output.onClientGone = () => void reader?.cancel().catch(() => {});
      await readAll(reader, (chunk) => output.write(chunk));
      return 'complete';
    } catch (error) {
      if (isBug(error)) throw error;
      (running.host as Machine).remark(
        `${request.method} ${url.pathname} throws: ${messageOf(error)}`,
        { kind: 'handler threw' },
      );
      return hasBegun ? 'connection closed' : answer(output, 500);
    }
  };
}
