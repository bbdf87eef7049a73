import type { StepEnd } from './step-end.ts';
import { type End, type Head, NO_BYTES, type Output, type Part } from './wire.ts';

/** The server's end of a connection. All that the server writes in one step becomes one part. */
export class Transmission implements Output {
  readonly isSplit: boolean;
  onUnwanted?: () => void;
  readonly #work = new AbortController();
  readonly #send: (part: Part) => void;
  readonly #stepEnd: StepEnd;
  #head: Head | undefined;
  readonly #chunks: Uint8Array[] = [];
  #hasEnded = false;

  constructor(isSplit: boolean, stepEnd: StepEnd, send: (part: Part) => void) {
    this.isSplit = isSplit;
    this.#stepEnd = stepEnd;
    this.#send = send;
  }

  /** Aborts when the server learns that the client has left. */
  get signal(): AbortSignal {
    return this.#work.signal;
  }

  abort(): void {
    this.#work.abort();
    if (this.isSplit) this.#stepEnd.add(this.#flush);
  }

  /** Replaces all that hasn't been sent yet. */
  writeHead(head: Head): void {
    this.#head = head;
    this.#chunks.length = 0;
    this.write(NO_BYTES);
  }

  write(chunk: Uint8Array): void {
    if (chunk.length > 0) this.#chunks.push(chunk);
    if (this.isSplit) this.#stepEnd.add(this.#flush);
  }

  end(end: End): void {
    if (end !== 'complete' && this.isSplit) this.#flush();
    this.#hasEnded = true;
    this.#stepEnd.delete(this.#flush);
    this.#send(end === 'complete' ? { ...this.#unsent(), end } : { body: NO_BYTES, end });
  }

  readonly #flush = (): void => {
    if (this.#hasEnded) return;
    if (this.signal.aborted) this.onUnwanted?.();
    else if (this.#head || this.#chunks.length > 0) this.#send(this.#unsent());
  };

  #unsent(): Part {
    const head = this.#head;
    this.#head = undefined;
    return { head, body: Buffer.concat(this.#chunks.splice(0)) };
  }
}
