import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { type FaultName, fuzz, serve, Service } from '../index.ts';

vi.spyOn(console, 'log').mockImplementation(() => {});
afterEach(() => void vi.unstubAllGlobals());

const created = () => sleep(50, new Response(null, { status: 201 }));
const post = () => fetch('https://server:8443/charges', { method: 'POST' });

/** Each way in which the call has ended, with the number of times that the handler had begun. */
async function outcomes(
  handler: (request: Request) => unknown,
  faults: FaultName[] = [],
  call = post,
) {
  const seen = new Set<string>();
  class Server extends Service {
    begun = this.disk.read<number>('begun') ?? 0;
    override start() {
      serve((request) => {
        this.disk.write('begun', ++this.begun);
        this.disk.flush();
        return handler(request) as Response;
      });
    }
  }
  class Client extends Service {
    run() {
      return call().then(
        ({ status }) => status,
        (error) => error.cause?.code ?? error.name,
      );
    }
  }
  await fuzz(
    {
      processes: { server: Server },
      clients: { client: Client },
      calls: { client: { run: [undefined] } },
      faults,
      eventually: ({ server }, [first]) =>
        first?.result !== undefined && seen.add(`${first.result} ${server.begun}`).size > 0,
    },
    faults.length > 0 ? { runs: 150 } : { runs: 1, storms: 0, durationMs: 400_000 },
  );
  return [...seen].toSorted();
}

test.each<[FaultName, string[]]>([
  ['duplicate', []],
  ['pause', []],
  ['lose', ['ECONNRESET 0', 'ECONNRESET 1']],
  ['crash', ['ECONNREFUSED 0', 'UND_ERR_SOCKET 0', 'UND_ERR_SOCKET 1']],
  ['partition', ['ECONNRESET 1', 'UND_ERR_CONNECT_TIMEOUT 0']],
])('with %s, every fetch ends, and fails with %j', async (fault, failures) => {
  expect(await outcomes(created, [fault])).toEqual(['201 1', ...failures]);
});

test('fetch gives up on a handler that never answers', async () => {
  expect(await outcomes(() => new Promise(() => {}))).toEqual(['UND_ERR_HEADERS_TIMEOUT 1']);
});

test('a handler goes on after an abort, and can see it', async () => {
  const aborted: boolean[] = [];
  const handler = (request: Request) =>
    created().finally(() => aborted.push(request.signal.aborted));
  await outcomes(handler);
  await outcomes(handler, [], () => fetch('http://server', { signal: AbortSignal.timeout(20) }));
  expect(aborted).toEqual([false, true]);
});

test('a handler that throws answers 500, but a bug fails the test', async () => {
  expect(await outcomes(() => Promise.reject(new Error('full')))).toEqual(['500 1']);
  await expect(outcomes(() => Promise.reject(new TypeError('typo')))).rejects.toThrow('typo');
});

test('a wrong set-up gets a sentence, even if the client catches errors', async () => {
  await expect(outcomes(() => 'ok')).rejects.toThrow('returned no Response for POST /charges');
  await expect(outcomes(() => serve({} as never))).rejects.toThrow('serve() takes');
  expect(() => serve(created)).toThrow('only works in fuzz()');
});

test('requests leave in the order of their calls, whatever their bodies', async () => {
  const arrived: string[] = [];
  const sendAll = () =>
    Promise.race(
      [new Blob(['tea']), 'tea', null].map((body, nth) =>
        fetch(`http://server/${nth}`, { method: 'POST', body }),
      ),
    );
  await outcomes(({ url }) => arrived.push(url.slice(-1)) && created(), [], sendAll);
  expect(arrived).toEqual(['0', '1', '2']);
});

test('a test may replace fetch itself', async () => {
  vi.stubGlobal('fetch', async () => ({ status: 418 }));
  expect(await outcomes(created)).toEqual(['418 0']);
});
