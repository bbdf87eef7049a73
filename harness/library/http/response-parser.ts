import { type Head, headerOf, NO_BYTES, type Output } from './wire.ts';

/**
 * An incremental parser for an HTTP/1.1 response. It turns the bytes that a `(req, res)` listener writes to its fake
 * socket (see listener.ts) into a head and chunks of a body, and passes those to an `Output` as they come.
 */
export class ResponseParser {
  readonly #output: Output;
  #unread: Buffer = NO_BYTES;
  #expects: 'head' | 'chunks' | 'counted bytes' | 'any bytes' | 'nothing' = 'head';

  constructor(output: Output) {
    this.#output = output;
  }

  /** Whether the response is complete if the connection closes now. */
  get mayEnd(): boolean {
    return this.#expects === 'any bytes' || this.#expects === 'nothing';
  }

  /** Parses the next bytes from the socket. Returns false if they aren't valid HTTP. */
  write(bytes: Buffer): boolean {
    this.#unread = Buffer.concat([this.#unread, bytes]);
    while (this.#expects === 'head') {
      if (!'HTTP/'.startsWith(this.#unread.toString('latin1', 0, 5))) return false;
      const end = this.#unread.indexOf('\r\n\r\n');
      if (end < 0) return true;
      this.#begin(headOf(this.#read(end + 4).toString('latin1', 0, end)));
    }
    while (this.#expects === 'chunks') {
      const start = this.#unread.indexOf('\r\n') + 2;
      if (start < 2) return true;
      const size = Number.parseInt(this.#unread.toString('latin1', 0, start), 16);
      if (!(size >= 0)) return false;
      if (this.#unread.length < start + size + 2) return true;
      if (size === 0) this.#expects = 'nothing';
      else this.#output.write(this.#read(start + size + 2).subarray(start, -2));
    }
    if (this.#expects !== 'nothing') this.#output.write(this.#read(Infinity));
    return true;
  }

  #begin(head: Head): void {
    // Node skips hints such as 103. It refuses 100 and 101, for which it hasn't asked.
    if (head.status > 101 && head.status < 200) return;
    this.#output.writeHead(head);
    if (/chunked$/i.test(headerOf(head, 'transfer-encoding') ?? '')) this.#expects = 'chunks';
    else this.#expects = headerOf(head, 'content-length') ? 'counted bytes' : 'any bytes';
  }

  #read(size: number): Buffer {
    const bytes = this.#unread.subarray(0, size);
    this.#unread = this.#unread.subarray(size);
    return bytes;
  }
}

function headOf(text: string): Head {
  const [first = '', ...lines] = text.split('\r\n');
  const [, status, ...words] = first.split(' ');
  const headers = lines.map((line): [string, string] => {
    const [name = '', value = ''] = line.split(/:[ \t]*(.*)/);
    return [name.toLowerCase(), value];
  });
  return { status: Number(status), statusText: words.join(' '), headers };
}
