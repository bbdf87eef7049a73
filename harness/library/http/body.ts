/** The body of a response, as far as it has reached the client. The response and its clones share it. */
export class ReceivedBody {
  readonly chunks: Buffer[] = [];
  state: 'open' | 'complete' | { readonly error: unknown } = 'open';
  readonly #hangUp: () => void;
  readonly #waiting: (() => void)[] = [];
  #readers = 1;

  constructor(hangUp: () => void) {
    this.#hangUp = hangUp;
  }

  push(chunk: Buffer): void {
    if (chunk.length > 0) this.chunks.push(chunk);
    this.#wake();
  }

  end(state: Exclude<ReceivedBody['state'], 'open'>): void {
    this.state = state;
    this.#wake();
  }

  /** Resolves when more has arrived, or the body has ended. */
  changed(): Promise<void> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  async ended(): Promise<void> {
    while (this.state === 'open') await this.changed();
  }

  /** @throws the error that has ended the body */
  bytes(): Buffer {
    if (typeof this.state === 'object') throw this.state.error;
    return Buffer.concat(this.chunks);
  }

  addReader(): void {
    this.#readers++;
  }

  /** The connection closes when its last reader cancels. */
  cancel(): void {
    if (--this.#readers === 0 && this.state === 'open') this.#hangUp();
  }

  #wake(): void {
    for (const wake of this.#waiting.splice(0)) wake();
  }
}
