import type { IncomingMessage } from 'node:http';

/** A request's body is over the limit. */
export class TooLong extends Error {
  /** In bytes. */
  readonly limit: number;

  constructor(limit: number) {
    super();
    this.limit = limit;
  }
}

/**
 * Reads a request's body as text. `most` is in bytes. The rest stays unread, so the connection can't be used
 * again.
 *
 * @throws TooLong
 */
export async function bodyOf(request: IncomingMessage, most: number): Promise<string> {
  const parts: Buffer[] = [];
  let length = 0;
  for await (const part of request.iterator({ destroyOnReturn: false })) {
    length += (part as Buffer).length;
    if (length > most) throw new TooLong(most);
    parts.push(part as Buffer);
  }
  return Buffer.concat(parts).toString();
}
