import type { Chunking } from '../tcp/chunking.ts';
import { ReceivedBody } from './body.ts';
import { type Decoder, decoderFor } from './content-encoding.ts';
import { type FetchFailure, fetchFailed, makeBodyError } from './failures.ts';
import { hasBody, type Head, headerOf, overflows, type ResponsePart } from './wire.ts';

/** A response whose headers have arrived. */
export interface Received extends Head {
  readonly body: ReceivedBody | null;
}

/** The call of `fetch` that waits for the response. */
interface Client {
  readonly method: string;
  readonly chunking: Chunking;
  readonly signal: AbortSignal | null | undefined;
  resolve(response: Received): void;
  reject(error: unknown): void;
  /** Closes the connection before the response is complete. */
  hangUp(): void;
}

/**
 * The client's end of a simulated HTTP connection. It resolves `fetch` when the response's head arrives, and feeds the
 * later parts into the body. If the response is malformed or breaks off, it gives the error that Node would.
 */
export class ResponseReader {
  /** Whether the client still waits for something. */
  isOpen = true;
  readonly #client: Client;
  #body: ReceivedBody | undefined;
  /** The bytes that `content-length` still promises. */
  #missing = Infinity;
  #isKeptAlive = true;
  #decode: Decoder = (chunk) => chunk;
  readonly #abort = () => this.#throw(this.#client.signal?.reason);

  constructor(client: Client) {
    this.#client = client;
    client.signal?.addEventListener('abort', this.#abort);
  }

  get isWithinBody(): boolean {
    return this.#body !== undefined;
  }

  /** Takes the parts in the order in which they were sent. */
  take({ head, body, end }: ResponsePart): void {
    if (head && this.isOpen) this.#begin(head);
    if (!this.isOpen) return;
    const chunk = body.subarray(0, this.#missing);
    this.#missing -= chunk.length;
    try {
      for (const piece of this.#client.chunking.split(this.#decode(chunk))) this.#body?.push(piece);
    } catch (error) {
      return this.fail(error as Error);
    }
    if (this.#missing === 0 || (end === 'complete' && this.#missing === Infinity)) this.#complete();
    else if (end === 'complete' && !this.#isKeptAlive) this.fail('wrong response length');
    else if (end !== 'complete' && end !== undefined) this.fail(end);
  }

  fail(why: FetchFailure | Error): void {
    this.#throw(this.isWithinBody ? makeBodyError(why) : fetchFailed(why));
  }

  /** Closes the connection without an error, so promises that wait for the response stay pending. */
  hangUp(): void {
    if (!this.isOpen) return;
    this.#close();
    this.#client.hangUp();
  }

  #begin(head: Head): void {
    const flaw = flawOf(head);
    if (flaw !== undefined) return this.fail(flaw);
    if (hasBody(this.#client.method, head)) this.#body = new ReceivedBody(() => this.hangUp());
    else this.#close();
    this.#missing = Number(headerOf(head, 'content-length') ?? Infinity);
    this.#isKeptAlive = headerOf(head, 'connection')?.toLowerCase() !== 'close';
    this.#decode = decoderFor(headerOf(head, 'content-encoding')) ?? this.#decode;
    this.#client.resolve({ ...head, body: this.#body ?? null });
  }

  #complete(): void {
    this.#close();
    this.#body?.end('complete');
  }

  #throw(error: unknown): void {
    if (!this.isOpen) return;
    this.hangUp();
    if (this.#body) this.#body.end({ error });
    else this.#client.reject(error);
  }

  #close(): void {
    this.isOpen = false;
    this.#client.signal?.removeEventListener('abort', this.#abort);
  }
}

/** Why Node's client would refuse a response with this head, if it would. */
function flawOf(head: Head): FetchFailure | undefined {
  if (head.status < 200) return 'unexpected status';
  if (overflows(head)) return 'headers overflow';
  const length = headerOf(head, 'content-length');
  if (length === undefined) return undefined;
  const isClear = /^\d+$/.test(length) && headerOf(head, 'transfer-encoding') === undefined;
  if (isClear) return undefined;
  const [name, value = ''] = head.headers.find(([key]) =>
    /^(content-length|transfer-encoding)$/.test(key),
  )!;
  const expectsBytes = name === 'content-length' && Number.parseInt(value) > 0;
  // Once Node's `fetch` has read a `content-length` whose bytes are missing, it blames any error of its parser on that.
  return expectsBytes ? 'wrong response length' : 'malformed response';
}
