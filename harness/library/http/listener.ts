// Lets `serve()` take a `(req, res)` listener of `node:http`, such as an Express app. The listener gets Node's real
// request and response objects on a fake socket, and the bytes that it writes there are parsed back into a response.
import { IncomingMessage, type RequestListener, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { ResponseParser } from './response-parser.ts';
import type { WireServer, WireRequest } from './wire.ts';

/** Runs a listener with Node's own `req` and `res`, on a stream in memory. What it throws is uncaught, as in Node. */
export function fromListener(listener: RequestListener): WireServer {
  return (request, output, signal) =>
    new Promise((resolve) => {
      const parser = new ResponseParser(output);
      let idle: NodeJS.Timeout | undefined;
      const stream = new Duplex({
        // Only a real server would pass 'drain' on.
        writableHighWaterMark: Number.MAX_SAFE_INTEGER,
        read() {},
        write(chunk: Buffer, _, done) {
          if (!parser.write(chunk)) resolve('malformed response');
          idle?.refresh();
          done();
        },
      });
      const socket = Object.assign(stream, {
        remoteAddress: '127.0.0.1',
        encrypted: request.url.protocol === 'https:',
        setTimeout(ms: number, callback?: () => void) {
          const socketTimeout = () => void stream.emit('timeout');
          clearTimeout(idle);
          idle = ms > 0 && !stream.destroyed ? setTimeout(socketTimeout, ms) : undefined;
          return callback ? stream.once('timeout', callback) : stream;
        },
        setNoDelay: () => stream,
        setKeepAlive: () => stream,
        resetAndDestroy() {
          resolve('connection reset');
          return stream.destroy();
        },
      }) as unknown as Socket;
      for (const event of ['error', 'finish', 'close'])
        socket.on(event, () => resolve(parser.mayEnd ? 'complete' : 'connection closed'));
      signal.addEventListener('abort', () => socket.destroy());
      const req = incoming(request, socket);
      const res = new ServerResponse(req);
      // Node caches that header with a real timer.
      res.sendDate = false;
      res.shouldKeepAlive = req.headers.connection?.toLowerCase() !== 'close';
      res.assignSocket(socket);
      socket.on('timeout', () => res.emit('timeout', socket) || socket.destroy());
      socket.on('close', () => {
        clearTimeout(idle);
        if (output.isStreaming && !res.writableEnded)
          req.destroy(Object.assign(new Error('aborted'), { code: 'ECONNRESET' }));
      });
      res.on('finish', () => {
        resolve('complete');
        req.resume();
        socket.destroy();
      });
      queueMicrotask(() => listener(req, res));
    });
}

/** Builds the `req` of a listener, with the whole body already received. */
function incoming({ method, url, headers, body }: WireRequest, socket: Socket): IncomingMessage {
  const req = Object.assign(new IncomingMessage(socket), {
    method,
    url: url.pathname + url.search,
    headers: Object.fromEntries(headers),
    headersDistinct: Object.fromEntries(headers.map(([name, value]) => [name, [value]])),
    rawHeaders: headers.flat(),
    httpVersion: '1.1',
    httpVersionMajor: 1,
    httpVersionMinor: 1,
    complete: true,
  });
  if (body !== null) req.push(Buffer.from(body));
  req.push(null);
  return req;
}
