import { ReceivedBody } from './body.ts';
import { fetchFailed } from './failures.ts';
import type { Received } from './response-reader.ts';

/** The response that a `data:` URL holds. @throws TypeError if it's malformed */
export function contentOf({ pathname, search }: URL): Received {
  const [, type, base64, data] = /^([^,]*?)(; *base64)?,(.*)/i.exec(pathname + search) ?? [];
  const body = new ReceivedBody(() => {});
  try {
    if (data === undefined) throw new SyntaxError('no comma');
    const text = data.replaceAll(/%[\da-f]{2}/gi, unescape);
    body.push(Buffer.from(base64 ? atob(text) : text, 'latin1'));
  } catch {
    throw fetchFailed(new Error('failed to fetch the data URL'));
  }
  body.end('complete');
  const contentType = type?.replace(/^;/, 'text/plain;') || 'text/plain;charset=US-ASCII';
  return { status: 200, statusText: 'OK', headers: [['content-type', contentType]], body };
}
