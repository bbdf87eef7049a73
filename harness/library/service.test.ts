import assert from 'node:assert';
import { beforeAll, expect, test, vi } from 'vitest';
import { fuzz, modelCheck, Service } from './index.ts';

beforeAll(() => void vi.spyOn(console, 'log').mockImplementation(() => {}));

class Conflict extends Error {}

class Db extends Service {
  greet = (word: string, from: string) => `${word} ${from}`;
  slow = (n: number) => new Promise<number>((resolve) => setTimeout(resolve, 500, n));
  conflict = () => Promise.reject(new Conflict('taken'));
  mistyped = () => (undefined as unknown as string).length;
  asserts = () => assert.fail('asserted');
  expects = () => expect(1).toBe(2);
  leaks = () => () => {};
}

class Client extends Service<{ db: Db }> {
  ask = this.request.bind(this);
  got: unknown;
}

/** A system whose client does one thing, and keeps its result or its error. */
const doing = (act: (client: Client) => Promise<unknown>, expected?: unknown) => ({
  processes: {
    db: Db,
    app: class extends Client {
      override async start() {
        this.got = await act(this).catch((error: unknown) => error);
      }
    },
  },
  eventually: ({ app }: { app: Client }) => expect(app.got).toEqual(expected),
});
const once = (...args: Parameters<typeof doing>) => fuzz(doing(...args), { runs: 1 });
const TIMEOUT = expect.objectContaining({ name: 'TimeoutError' });

test('a request gets the result, or what was thrown', async () => {
  await once(({ ask }): Promise<string> => ask('db', 'greet', 'hi'), 'hi app');
  await once(({ ask }) => ask('db', 'slow', 1, { timeoutMs: Infinity }), 1);
  await once(({ ask }) => ask('db', 'conflict'), expect.any(Conflict));
});

test('a timeout or a signal ends the wait', async () => {
  await once(({ ask }) => ask('db', 'slow', 1, { timeoutMs: 100 }), TIMEOUT);
  await once(({ ask }) => ask('db', 'slow', 1, { signal: AbortSignal.timeout(100) }), TIMEOUT);
  await once(
    ({ ask }) =>
      ask('db', 'slow', 1).then(() => ask('db', 'slow', 2, { signal: AbortSignal.abort('no') })),
    'no',
  );
});

test.each([
  ['mistyped', 'Cannot read properties'],
  ['asserts', 'asserted'],
  ['expects', 'expected 1 to be 2'],
  ['leaks', 'message.body is a function'],
] as const)('%s fails the test, although the caller catches it', async (method, sentence) => {
  await expect(once(({ ask }) => ask('db', method), expect.anything())).rejects.toThrow(sentence);
});

test('a wrong request fails to compile, and fails the test', async () => {
  // @ts-expect-error
  await expect(once(({ ask }) => ask('db', 'gret'))).rejects.toThrow('db has no method gret');
  // @ts-expect-error
  await expect(once(({ ask }) => ask('db', 'slow', 1, { ms: 1 }))).rejects.toThrow('{ timeoutMs');
  // @ts-expect-error
  await expect(once(({ ask }) => ask('db', 'greet', 1))).rejects.toThrow('greet returns 1 app #1');
});

test('a response from before a crash answers no new request', async () => {
  class Restarting extends Client {
    override async start() {
      const n = this.random();
      this.got = (await this.request('db', 'slow', n, { timeoutMs: Infinity })) === n;
    }
  }
  await fuzz(
    {
      processes: { db: Db, app: Restarting },
      faults: ['crash', 'duplicate'],
      mayCrash: ['app'],
      invariant: ({ app }) => app.got !== false,
    },
    { runs: 100 },
  );
});

test('receive() and timeout() get plain messages and timers, and nothing else', async () => {
  class Both extends Service {
    seen: unknown[] = [];
    echo = (word: string) => word;
    override receive = (message: unknown) => this.seen.push(message);
    override timeout = (timer: string) => this.send('a', timer);
    override async start() {
      this.setTimer(String(await this.request('a', 'echo', 'tick')), 5);
    }
  }
  await fuzz(
    { processes: { a: Both }, eventually: ({ a }) => a.seen.join() === 'tick' },
    { runs: 1 },
  );
});

test('modelCheck points to fuzz', async () => {
  await expect(modelCheck(doing(({ ask }) => ask('db', 'slow', 1)))).rejects.toThrow(/use\s+fuzz/);
});
