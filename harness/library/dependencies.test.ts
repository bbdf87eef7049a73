import { spawnSync } from 'node:child_process';
import { stat } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { Hono } from 'hono';
import { bearerAuth } from 'hono/bearer-auth';
import { compress } from 'hono/compress';
import { etag } from 'hono/etag';
import { jwt, sign } from 'hono/jwt';
import { beforeAll, expect, test, vi } from 'vitest';
import { ensureCompiled } from '../workspace/build/compiled.js';
import { failureText } from './failure-of.ts';
import { fuzz, modelCheck, Process } from './index.ts';

beforeAll(() => void vi.spyOn(console, 'log').mockImplementation(() => {}));

/** Calls `act` in a process, which can `save` words to its disk. Resolves with those of the last run. */
async function savedBy(act: (save: (word: unknown) => void) => unknown): Promise<unknown[]> {
  let saved: unknown[] = [];
  class App extends Process {
    words = this.disk.read<unknown[]>('words') ?? [];
    override start(): void {
      if (this.now() > 0) this.save('restarted');
    }
    go = () => act((word) => this.save(word));
    save(word: unknown): void {
      this.disk.write('words', (this.words = [...this.words, word]));
      this.disk.flush();
    }
    receive(): void {}
  }
  await fuzz(
    {
      processes: { a: App, b: App },
      calls: { a: { go: [undefined] }, b: { save: ['returns'] } },
      mayReject: () => true,
      eventually: ({ a }) => Array.isArray((saved = a.words)),
    },
    { runs: 2 },
  );
  return saved;
}

test("Hono's middleware answers as it does on Node", async () => {
  const ask = async (save: (word: unknown) => void) => {
    const token = await sign({ sub: 'anna' }, 'secret');
    const guards = [jwt({ secret: 'secret', alg: 'HS256' }), bearerAuth({ token })];
    for (const middleware of [...guards, etag(), compress({ threshold: 0 })])
      for (const shown of [token, await sign({ sub: 'anna' }, 'wrong')]) {
        const app = new Hono().use(middleware).get('/', (c) => c.json('hi'));
        const headers = { authorization: `Bearer ${shown}`, 'accept-encoding': 'gzip' };
        const response = await app.request('/', { headers });
        save([response.status, [...response.headers], await response.text()]);
      }
  };
  const simulated = await savedBy(ask);
  const real: unknown[] = [];
  await ask((word) => real.push(word));
  expect(simulated).toEqual(real);
});

test('the callbacks of a web stream run in their process', async () => {
  const saved = await savedBy(async (save) => {
    const source = new ReadableStream({
      async pull(output) {
        await sleep(5);
        output.enqueue('chunk');
        await sleep(5);
        output.close();
      },
    });
    await source.tee()[0].pipeTo(new WritableStream({ write: save }));
  });
  expect(saved).toEqual(['chunk']);
});

test('a refusal names the package, its line and ours', async () => {
  const curve = { name: 'ECDSA', namedCurve: 'P-256' };
  const { privateKey } = await crypto.subtle.generateKey(curve, true, ['sign']);
  expect(await failureText(savedBy(async () => await sign({}, privateKey, 'ES256')))).toMatch(
    /may be random\. The package hono does that at hono\/\S+\.js:\d+.*dependencies\.test\.ts:\d+/,
  );
});

test('a process has listeners of its own, and the real one stays as it was', async () => {
  const look = () => [process.exit, process.on, process.listeners('SIGTERM'), process.exitCode];
  const before = look();
  const saved = await savedBy((save) => {
    process.on('exit', save).on('SIGTERM', () => process.exit(3));
    process.exitCode = 3;
    // oxlint-disable-next-line no-restricted-properties -- this one is simulated
    process.kill(process.pid);
  });
  expect(saved).toEqual([3, 'restarted']);
  expect(look()).toEqual(before);
});

test.each([false, true])('process.exit is a crash (after an await: %s)', async (waits) => {
  const saved = await savedBy(async (save) => {
    if (waits) await sleep(5);
    save('before');
    setTimeout(save, 5, 'timer');
    try {
      process.exit(0);
    } finally {
      save('after');
    }
  });
  expect(saved).toEqual(['before', 'restarted']);
});

test('process.exit fails an invariant, and modelCheck', async () => {
  class Quitter extends Process {
    override start = () => process.exit(0);
    receive(): void {}
  }
  const processes = { a: Quitter };
  expect(await failureText(fuzz({ processes, invariant: () => process.exit(0) }))).toMatch(
    /^Your code called process.exit\(0\)/,
  );
  expect(await failureText(modelCheck({ processes, invariant: () => true }))).toMatch(
    /^a called process.exit\(0\)/,
  );
});

test('neither a kept exit nor a late promise ends Node with success', async () => {
  const script = `
    const { exit } = process;
    const { fuzz, Service } = await import('${new URL('library/index.js', await ensureCompiled())}');
    let connect;
    const connected = new Promise((resolve) => (connect = resolve));
    class Quitter extends Service { start() { exit(0); } }
    class Waiter extends Service { async start() { setTimeout(() => {}); await connected; } }
    await fuzz({ processes: { Quitter, Waiter }, invariant: () => true }, { runs: 2 });
    connect();`;
  const args = ['--input-type=module', '-e', script];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect([status, stderr]).toEqual([1, expect.stringContaining('settled after fuzz')]);
});

test("a module's promise may stay pending, and the pass says so", async () => {
  const never = new Promise(() => {});
  const saved = await savedBy(async (save) => {
    save(await Promise.race([never, sleep(5, 'timer')]));
    save(await never);
  });
  expect(saved).toEqual(['timer']);
  expect(console.log).toHaveBeenLastCalledWith(
    expect.stringMatching(/test\.ts:\d+.*never\ssettled/s),
  );
  expect(Object.keys(never)).toEqual([]);
});

test("a module's promise is refused if a file or a process settles it", async () => {
  const refused = /outside the simulation.*no process has made/;
  let open = (_?: unknown) => {};
  const gate = () => new Promise((resolve) => (open = resolve));
  const read = gate().then(() => stat('.'));
  expect(await failureText(savedBy(() => Promise.all([open(), read])))).toMatch(refused);
  const shared = gate();
  expect(await failureText(savedBy(() => Promise.all([setTimeout(open, 5), shared])))).toMatch(
    refused,
  );
});

test.each([
  [() => Promise.reject(new TypeError('fetch failed')), /^passed/],
  [() => Reflect.get(null as never, 'field'), /^a threw TypeError(?!.*mayReject)/],
  [() => expect(1).toBe(2), /^expected 1 to be 2/],
])('mayReject allows a failed fetch, but no bug: %#', async (act, outcome) => {
  expect(await failureText(savedBy(act))).toMatch(outcome);
});
