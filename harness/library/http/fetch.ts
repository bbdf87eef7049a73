// Replaces the global `fetch` for simulated processes, as a side effect of importing this file. It does the client's
// part of the Fetch Standard (bodies, redirects, abort signals and integrity checks), and hands each request to
// `Connections`, which sends it through the simulated network.
import { createHash } from 'node:crypto';
import { isBug } from '../../engine/system/bugs.ts';
import { replace } from '../stand-ins/stand-ins.ts';
import { Connections } from './connections.ts';
import { contentOf } from './data-url.ts';
import { fetchFailed } from './failures.ts';
import type { Received } from './response-reader.ts';
import { type FetchRequest, onWire, followRedirect } from './request.ts';
import { responseOf } from './response.ts';
import { headerOf, readAll } from './wire.ts';

replace(globalThis, { fetch: simulatedFetch });
replace(Blob.prototype, { stream: streamOfBlob });

/** Node's `fetch`, through the simulated network. */
async function simulatedFetch(...[input, init]: Parameters<typeof fetch>): Promise<Response> {
  const connections = Connections.current as Connections;
  const signal =
    init?.signal === undefined && input instanceof Request ? input.signal : init?.signal;
  // A copy would pipe the body through two more streams.
  const isComplete =
    input instanceof Request && !input.bodyUsed && Object.keys(init ?? {}).length === 0;
  const request = isComplete ? input : new Request(input, init);
  // A request's signal stops following its source when the request is garbage.
  if (signal) owners.set(signal, input);
  signal?.throwIfAborted();
  const { method, headers, redirect, mode, cache, integrity } = request;
  const url = new URL(request.url);
  url.hash = '';
  if (url.protocol === 'data:')
    return responseOf({ ...contentOf(url), url: url.href, redirected: false, signal });
  // Requests leave in the order of their calls, however many microtasks this version of Node takes for a body.
  const [body] = await Promise.all([bytesOf(request, signal), afterMicrotasks()]);
  const isStreamed = Symbol.asyncIterator in Object(init?.body);
  let sent: FetchRequest = { method, url, headers: [...headers], body, isStreamed, mode, cache };
  for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
    const response = await connections.exchange(onWire(sent), signal);
    if (response.status === PROXY_AUTHENTICATION_REQUIRED) throw fetchFailed(new Error());
    const isRedirect = REDIRECTS.includes(response.status) && redirect !== 'manual';
    if (isRedirect && redirect === 'error') throw fetchFailed(new Error('unexpected redirect'));
    const location = headerOf(response, 'location');
    if (!isRedirect || location === undefined) {
      if (integrity) await checkIntegrity(response, integrity);
      return responseOf({ ...response, url: sent.url.href, redirected: redirects > 0, signal });
    }
    response.body?.cancel();
    sent = followRedirect(sent, response.status, location);
  }
  throw fetchFailed(new Error('redirect count exceeded'));
}

/** Reads a request's body to its end, and rejects as `fetch` does. */
async function bytesOf({ body }: Request, signal?: AbortSignal | null): Promise<Buffer | null> {
  if (body === null) return null;
  const reader = body.getReader();
  const chunks: Buffer[] = [];
  const cancel = () => void reader.cancel(signal?.reason).catch(() => {});
  signal?.addEventListener('abort', cancel);
  try {
    await readAll(reader, (chunk) => chunks.push(chunk));
  } catch (error) {
    if (isBug(error)) throw error;
    throw fetchFailed(error instanceof Error ? error : new Error(String(error)));
  } finally {
    signal?.removeEventListener('abort', cancel);
  }
  signal?.throwIfAborted();
  return Buffer.concat(chunks);
}

/** Subresource integrity: one of the hashes with the strongest algorithm has to match. */
async function checkIntegrity({ body }: Received, integrity: string): Promise<void> {
  await body?.ended();
  const algorithm = ['sha512', 'sha384', 'sha256'].find((name) => integrity.includes(`${name}-`));
  if (algorithm === undefined) return;
  const digest = createHash(algorithm)
    .update(body?.bytes() ?? '')
    .digest();
  const matches = (hash: string) =>
    digest.equals(Buffer.from(hash.replace(`${algorithm}-`, ''), 'base64'));
  if (!integrity.split(/\s+/).some(matches)) throw fetchFailed(new Error('integrity mismatch'));
}

/** Keeps each `Request` from being garbage collected for as long as its signal is in use. */
const owners = new WeakMap<AbortSignal, unknown>();

function afterMicrotasks(): Promise<void> {
  return new Promise((resolve) => queueMicrotask(() => process.nextTick(resolve)));
}

/** Replaces `Blob.stream()`, because Node's own version waits for a real `setImmediate`. */
function streamOfBlob(this: Blob): ReadableStream<Uint8Array> {
  return new ReadableStream({
    type: 'bytes',
    pull: async (controller) => {
      if (this.size > 0) controller.enqueue(new Uint8Array(await this.arrayBuffer()));
      controller.close();
      controller.byobRequest?.respond(0);
    },
  });
}

const MAX_REDIRECTS = 20;
const REDIRECTS = [301, 302, 303, 307, 308];
const PROXY_AUTHENTICATION_REQUIRED = 407;
