// The `Response` that the simulated `fetch` resolves with. It behaves like Node's, but reads its body from a
// `ReceivedBody`, which fills as simulated messages arrive.
import type { ReceivedBody } from './body.ts';
import type { Received } from './response-reader.ts';

interface Fetched extends Received {
  readonly url: string;
  readonly redirected: boolean;
  readonly signal: AbortSignal | null | undefined;
}

/** What `fetch` resolves with. */
export function responseOf(fetched: Fetched): Response {
  return new FetchedResponse(fetched) as Response;
}

/**
 * `Response` under a narrower type, because Node's types declare its methods as fields, which a subclass can't
 * override.
 */
const Base: new (
  body: null,
  init: ResponseInit,
) => Pick<Response, 'headers' | 'ok' | 'statusText'> = Response;

/** Making a stream takes longer than the rest of a request, so `text()` and `json()` do without one. */
class FetchedResponse extends Base {
  readonly #fetched: Fetched;
  #isRead = false;
  #streamed: Response | undefined;

  constructor(fetched: Fetched) {
    const { status, statusText, headers } = fetched;
    // A server may send a higher status than this constructor takes.
    super(null, { status: Math.min(status, 599), statusText, headers });
    Object.setPrototypeOf(this.headers, IMMUTABLE_HEADERS);
    this.#fetched = fetched;
  }

  get status() {
    return this.#fetched.status;
  }

  get url() {
    return this.#fetched.url;
  }

  get redirected() {
    return this.#fetched.redirected;
  }

  get type() {
    return 'basic';
  }

  get body() {
    return this.#withStream().body;
  }

  get bodyUsed() {
    return this.#streamed?.bodyUsed ?? this.#isRead;
  }

  async text() {
    const { body } = this.#fetched;
    this.#checkAborted();
    if (this.#streamed || this.#isRead || body === null) return this.#withStream().text();
    this.#isRead = true;
    if (body.state === 'open') await body.ended();
    return decoder.decode(body.bytes());
  }

  textStream() {
    // The types of browsers lack this method.
    return (this.#withStream() as Response & { textStream(): ReadableStream<string> }).textStream();
  }

  async json(): Promise<unknown> {
    return JSON.parse(await FetchedResponse.prototype.text.call(this));
  }

  async arrayBuffer() {
    this.#checkAborted();
    return this.#withStream().arrayBuffer();
  }

  async bytes() {
    return new Uint8Array(await this.arrayBuffer());
  }

  async blob() {
    this.#checkAborted();
    return this.#withStream().blob();
  }

  async formData() {
    this.#checkAborted();
    return this.#withStream().formData();
  }

  clone() {
    // Node throws its own error.
    if (this.bodyUsed || this.#streamed?.body?.locked) this.#withStream().clone();
    this.#fetched.body?.addReader();
    return new FetchedResponse(this.#fetched);
  }

  #checkAborted(): void {
    if (!this.bodyUsed) this.#fetched.signal?.throwIfAborted();
  }

  /** A real `Response` over the same body, made at the first need. The methods that need a stream delegate to it. */
  #withStream(): Response {
    if (this.#streamed !== undefined) return this.#streamed;
    const { body, headers, signal } = this.#fetched;
    this.#streamed = new Response(this.#isRead ? '' : body && streamOf(body, signal), { headers });
    if (this.#isRead) void this.#streamed.text();
    return this.#streamed;
  }
}

function streamOf(body: ReceivedBody, signal: Fetched['signal']): ReadableStream<Uint8Array> {
  let next = 0;
  return new ReadableStream({
    type: 'bytes',
    async pull(controller) {
      while (next === body.chunks.length && body.state === 'open') await body.changed();
      signal?.throwIfAborted();
      const chunk = body.chunks[next++];
      if (chunk !== undefined) return controller.enqueue(new Uint8Array(chunk));
      if (typeof body.state === 'object') throw body.state.error;
      controller.close();
      controller.byobRequest?.respond(0);
    },
    cancel: () => body.cancel(),
  });
}

function refuseChange(): never {
  throw new TypeError('immutable');
}

const IMMUTABLE_HEADERS: object = Object.assign(Object.create(Headers.prototype), {
  append: refuseChange,
  delete: refuseChange,
  set: refuseChange,
});
const decoder = new TextDecoder();
