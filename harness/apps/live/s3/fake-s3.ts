import { createHash, randomInt } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { listen, urlOf } from '../../../workspace/system/localhost.ts';
import { removeFile } from '../../../base/platform/files.js';

/**
 * Starts a local stand-in for Amazon S3, so that `npm run live 09` needs no account. It keeps one object in a file, and
 * supports conditional writes with `If-Match` and `If-None-Match`. Like S3 under contention, it refuses some writes
 * with 409. Resolves with the object's URL.
 */
export async function startFakeS3(
  file: string,
  conflictPercent = CONFLICT_PERCENT,
  until?: AbortSignal,
): Promise<URL> {
  const server = createServer(async (request, response) => {
    const body = await buffer(request);
    // From here on, nothing waits. So looking and writing are one step.
    const old = existsSync(file) ? readFileSync(file) : undefined;
    const etag = old && etagOf(old);
    const { 'if-none-match': none, 'if-match': match } = request.headers;
    const fail = (status: number, code: string) =>
      response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`);
    switch (request.method) {
      case 'GET':
        if (old === undefined) return fail(404, 'NoSuchKey');
        return response.writeHead(200, { etag }).end(old);
      case 'DELETE':
        removeFile(file);
        return response.writeHead(204).end();
      default: {
        if (randomInt(100) < conflictPercent) return fail(409, 'ConditionalRequestConflict');
        if (match !== undefined && old === undefined) return fail(404, 'NoSuchKey');
        const isFalse = (none === '*' && old) || (match !== undefined && match !== etag);
        if (isFalse) return fail(412, 'PreconditionFailed');
        writeFileSync(file, body);
        return response.writeHead(200, { etag: etagOf(body) }).end();
      }
    }
  });
  // Without a signal, it ends with the process.
  until?.addEventListener('abort', () => server.close().closeAllConnections());
  return new URL(`${urlOf(await listen(server.unref()))}/bucket/lock.json`);
}

function etagOf(body: Buffer): string {
  return `"${createHash('md5').update(body).digest('hex')}"`;
}

const CONFLICT_PERCENT = 5;
