import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { type FaultName, fuzz, serve, Service } from '../index.ts';

vi.spyOn(console, 'log').mockImplementation(() => {});

function system(handler: () => Response, call: () => Promise<unknown>, ...faults: FaultName[]) {
  class Server extends Service {
    override start() {
      serve(handler);
    }
  }
  class Client extends Service {
    run() {
      return call();
    }
  }
  const calls = { client: { run: [undefined] } };
  return {
    processes: { server: Server },
    clients: { client: Client },
    calls,
    faults,
    invariant: () => true,
  };
}

const FEW = { runs: 80, storms: 0 };
const ONE = { runs: 1, storms: 0, durationMs: 400_000 };
const created = () => Response.json({ id: 7 }, { status: 201 });
const read = async () => (await fetch('http://server')).text();
const streamed = (chunks: () => AsyncIterable<Uint8Array>) => () =>
  new Response(ReadableStream.from(chunks()));
const letters = streamed(async function* () {
  for (const letter of 'abc') yield sleep(20, Buffer.from(letter));
});

async function outcomes(handler: () => Response, ...faults: FaultName[]) {
  const seen = new Set<string>();
  const call = async () =>
    void seen.add(await read().catch((error) => `${error.message} ${error.cause.code}`));
  await fuzz(
    {
      ...system(handler, call, ...faults),
      eventually: (_, [first]) => first?.respondedAt !== undefined,
    },
    // The partitions of plain runs are too short to break a connection.
    faults.includes('partition') ? { budget: 80 } : faults.length > 0 ? FEW : ONE,
  );
  return [...seen].filter((each) => !each.startsWith('fetch failed')).toSorted();
}

test('the default search finds a client that only guards fetch itself, and the run replays', async () => {
  const call = async () => (await fetch('http://server').catch(() => undefined))?.json();
  const careless = system(created, call, 'lose', 'delay', 'crash');
  const { message, run } = await fuzz(careless).catch((error) => error);
  const again = await fuzz(careless, { replay: JSON.parse(JSON.stringify(run)) }).catch(String);
  for (const story of [message, again]) {
    expect(story).toContain('TypeError: terminated');
    expect(story).toContain('201 arrives with half of its body');
    expect(story).toContain('connection reset within the body');
  }
});

test.each<[FaultName, string[]]>([
  ['duplicate', []],
  ['delay', []],
  ['lose', ['terminated ECONNRESET']],
  ['partition', ['terminated ECONNRESET']],
  ['crash', ['terminated UND_ERR_SOCKET']],
])('with %s, a slow body arrives in order, or fails with %j', async (fault, failures) => {
  expect(await outcomes(letters, fault)).toEqual(['abc', ...failures]);
});

test('a stream that stalls or fails ends the read', async () => {
  const stalled = () => new Response(new ReadableStream());
  expect(await outcomes(stalled)).toEqual(['terminated UND_ERR_BODY_TIMEOUT']);
  const failing = () =>
    new Response(new ReadableStream({ pull: () => Promise.reject(new Error('full')) }));
  expect(await outcomes(failing)).toEqual(['terminated UND_ERR_SOCKET']);
});

test("a client that leaves cancels a handler's stream", async () => {
  let isCancelled = false;
  const endless = () =>
    new Response(new ReadableStream({ cancel: () => void (isCancelled = true) }));
  await fuzz(
    system(endless, async () => (await fetch('http://server')).body?.cancel()),
    ONE,
  );
  expect(isCancelled).toBe(true);
});

test('all that is written in one step is one message', async () => {
  const ticking = streamed(async function* () {
    for (const letter of 'abc')
      yield new Promise<Buffer>((done) => process.nextTick(done, Buffer.from(letter)));
  });
  expect((await fuzz(system(ticking, read), ONE)).tried).toContain(' 2 messages');
});

const isFetchFailed = (error: unknown) => (error as Error).message === 'fetch failed';

test.each<[string, (error: Error) => Error, (error: Error) => boolean]>([
  ['as it is', (error) => error, isFetchFailed],
  ['as a cause', (cause) => new Error('unpaid', { cause }), ({ cause }) => isFetchFailed(cause)],
  [
    'in a list',
    (error) => new AggregateError([error]),
    (all) => (all as AggregateError).errors.every(isFetchFailed),
  ],
  [
    'quoted',
    ({ message }) => new Error(`unpaid: ${message}`),
    ({ message }) => message === 'unpaid: fetch failed',
  ],
])("a mayReject for 'fetch failed' allows a broken body %s", async (_, wrap, mayReject) => {
  const seen = new Set<string>();
  const call = () =>
    read().catch((error) => seen.add(error.message) && Promise.reject(wrap(error)));
  await fuzz({ ...system(created, call, 'lose'), mayReject }, FEW);
  expect(seen).toEqual(new Set(['fetch failed', 'terminated']));
});

test("a mayReject for 'fetch failed' allows no other 'terminated'", async () => {
  const mislabelled = () => new Response('plain', { headers: { 'content-encoding': 'gzip' } });
  for (const call of [read, () => Promise.reject(new Error('terminated'))])
    await expect(
      fuzz({ ...system(mislabelled, call), mayReject: isFetchFailed }, ONE),
    ).rejects.toThrow(/threw \w+: terminated/);
});
