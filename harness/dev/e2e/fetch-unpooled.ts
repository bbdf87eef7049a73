/**
 * For tests: `fetch` that leaves no connection open for the next request. Node's servers close an idle connection after
 * five seconds. If the test's thread is busy for that long, it doesn't notice, and its next request gets ECONNRESET.
 * Use this for all requests to a server, because it would still take a connection that a plain `fetch` has left open.
 */
export function fetchUnpooled(url: string | URL, init: RequestInit = {}): Promise<Response> {
  const headers = new Headers(init.headers);
  headers.set('connection', 'close');
  return fetch(url, { ...init, headers });
}
