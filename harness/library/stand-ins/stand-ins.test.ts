import { AsyncLocalStorage } from 'node:async_hooks';
import nodeCrypto from 'node:crypto';
import { getEventListeners } from 'node:events';
import { hostname } from 'node:os';
import timers from 'node:timers';
import promises from 'node:timers/promises';
import { promisify } from 'node:util';
import zlib from 'node:zlib';
import { beforeAll, expect, test, vi } from 'vitest';
import { fuzz, Process } from '../index.ts';

beforeAll(() => void vi.spyOn(console, 'log').mockImplementation(() => {}));

type Snippet = (log: (...values: unknown[]) => void) => unknown;

/** Timers of one length run out in the order in which they were set, however busy the machine is. */
const turn = () => promises.setTimeout(1);
const { nextTick } = process;

async function errorOf(act: () => unknown): Promise<unknown> {
  try {
    return await act();
  } catch (error) {
    const { name, code, message, cause } = error as NodeJS.ErrnoException;
    return [name, code, message, String(cause)];
  }
}

const { subtle } = crypto;
const DATA = Buffer.from('some data').subarray(2);
const hex = (bytes: ArrayBuffer) => Buffer.from(bytes).toString('hex');
const SIGNED = await Promise.all(
  ['HMAC', 'RSASSA-PKCS1-v1_5', 'Ed25519', 'RSA-PSS', 'ECDSA'].map(async (name) => {
    const rsa = { modulusLength: 1_024, publicExponent: Uint8Array.of(1, 0, 1), saltLength: 8 };
    const algorithm = { name, hash: 'SHA-384', namedCurve: 'P-256', ...rsa };
    const made = await subtle.generateKey(algorithm, false, ['sign', 'verify']);
    const { privateKey = made as never, publicKey = made as never } = made;
    return {
      algorithm,
      privateKey,
      publicKey,
      signature: await subtle.sign(algorithm, privateKey, DATA),
    };
  }),
);

const SNIPPETS: Record<string, Snippet> = {
  async 'each way to cancel a timer'(log) {
    clearTimeout(+setTimeout(log, 1, 'number'));
    clearTimeout(`${setInterval(log, 1, 'string')}`);
    timers.clearInterval(setTimeout(log, 1, 'object'));
    clearImmediate(timers.setImmediate(log, 'immediate'));
    setTimeout(log, 1, 'disposed')[Symbol.dispose]();
    timers.setTimeout(log, 1, 'kept');
    for (const nothing of [undefined, null, 0, {}]) clearTimeout(nothing as never);
    await turn();
  },
  async 'a Timeout object'(log) {
    const timer = setTimeout(function (this: unknown) {
      log(this === timer);
    });
    log(timer.hasRef(), timer.unref().hasRef(), timer.ref().hasRef(), +timer === Number(timer));
    await turn();
  },
  async 'refresh, after a timer has run out and after it was cleared'(log) {
    const timer = setTimeout(log, 1, 'first');
    await turn();
    setTimeout(log, 1, 'second');
    timer.refresh();
    await turn();
    clearTimeout(timer.refresh());
    timer.refresh();
    await turn();
  },
  async 'odd delays'(log) {
    const warning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    for (const ms of [2 ** 31, Infinity, 1.9, '1', NaN, -5, 0, null, undefined])
      setTimeout(log, ms as number, ms);
    warning.mockRestore();
    await turn();
  },
  async 'an interval starts again after its callback'(log) {
    await new Promise((resolve) => {
      const timer = setInterval(() => {
        log('tick');
        setTimeout(() => resolve(clearInterval(timer)), 1);
      }, 1);
    });
  },
  async 'promises of timers'(log) {
    log(await promisify(setTimeout)(1, 'a'), await promisify(setImmediate)('b'));
    log(await promises.scheduler.wait(1), await promises.scheduler.yield());
    const { signal } = new AbortController();
    log(await promises.setImmediate('c', { signal }));
    const interval = promises.setInterval(1, 'd', { signal })[Symbol.asyncIterator]();
    log(await interval.next(), await interval.next(), await interval.return?.());
    log(getEventListeners(signal, 'abort').length);
  },
  async 'aborted waits'(log) {
    for (const signal of [() => AbortSignal.abort('no'), () => AbortSignal.timeout(1)]) {
      log(await errorOf(() => promises.setTimeout(1e9, 0, { signal: signal() })));
      log(await errorOf(() => promises.scheduler.wait(1e9, { signal: signal() })));
      const interval = promises.setInterval(1e9, 0, { signal: signal() });
      log(await errorOf(() => interval[Symbol.asyncIterator]().next()));
    }
  },
  async 'ticks and microtasks before immediates'(log) {
    setImmediate(() => queueMicrotask(() => log('between')));
    setImmediate(log, 'immediate');
    nextTick(() => setImmediate(log, 'from a tick'));
    queueMicrotask(() => log('microtask'));
    await promises.setImmediate().then(promises.setImmediate);
  },
  async 'ticks before microtasks, unless those are running'(log) {
    for (const place of ['handler', 'after await']) {
      queueMicrotask(() => queueMicrotask(() => log(place, 'microtask')));
      process.nextTick(() => nextTick(log, place, 'tick'));
      await turn();
    }
  },
  async 'AsyncLocalStorage in a timer'(log) {
    const storage = new AsyncLocalStorage();
    storage.run('request', () => setTimeout(() => log(storage.getStore())));
    await turn();
    storage.disable();
  },
  async 'random values, also with callbacks'(log) {
    const areDrawn = (array: BigUint64Array) => [...array].map(Boolean);
    log((await promisify(nodeCrypto.randomBytes)(8)).length);
    log(await new Promise((resolve) => log(nodeCrypto.randomInt(4, 5, (_, n) => resolve(n)))));
    log(areDrawn(nodeCrypto.randomFillSync(new BigUint64Array(4).subarray(1), 1, 1)));
    log(areDrawn(nodeCrypto.getRandomValues(new BigUint64Array(1))));
    const array = new BigUint64Array(2);
    await new Promise((resolve) => nodeCrypto.randomFill(array.buffer as never, 8, 8, resolve));
    log(areDrawn(array));
  },
  async 'digests and signatures'(log) {
    for (const name of ['SHA-1', 'sha-256', { name: 'SHA-512' }, 'MD5'])
      log(await errorOf(() => subtle.digest(name, DATA).then(hex)));
    log(await errorOf(() => subtle.digest('SHA-1', 'text' as never)));
    for (const { algorithm, privateKey } of SIGNED.slice(0, 3))
      log(hex(await subtle.sign(algorithm, privateKey, DATA)));
    for (const { algorithm, publicKey, signature } of SIGNED) {
      log(await subtle.verify(algorithm, publicKey, signature, DATA));
      log(await subtle.verify(algorithm, publicKey, signature, DATA.subarray(1)));
      log(await subtle.verify(algorithm, publicKey, signature.slice(1), DATA));
      log(await errorOf(() => subtle.sign(algorithm, publicKey, DATA).then(hex)));
    }
  },
  async 'compression and derived keys'(log) {
    for (const format of ['gzip', 'deflate', 'deflate-raw'] as const) {
      const packed = new Response(DATA).body?.pipeThrough(new CompressionStream(format));
      const bytes = await new Response(packed).arrayBuffer();
      const unpacked = new Response(bytes).body?.pipeThrough(new DecompressionStream(format));
      log(hex(bytes), await new Response(unpacked).text());
    }
    log(zlib.gzipSync(DATA), nodeCrypto.scryptSync('a', 'b', 8, { N: 2 }));
  },
  async 'hashes of passwords'(log) {
    for (const password of ['secret', 'secret', 'other']) {
      const key = await promisify(nodeCrypto.pbkdf2)(password, 'salt', 2, 8, 'sha256');
      log(key.toString('hex'), key.fill(0));
      log(
        await new Promise((done) =>
          nodeCrypto.scrypt(password, 'salt', 8, { N: 2 }, (_, it) => done(it)),
        ),
      );
      const secret = nodeCrypto.createSecretKey(Buffer.from(password));
      log(hex(await promisify(nodeCrypto.hkdf)('sha256', secret, 'salt', '', 8)));
    }
    log(await errorOf(() => nodeCrypto.scrypt('a', 'b', -1, () => {})));
    for (const name of ['PBKDF2', 'HKDF']) {
      const key = await subtle.importKey('raw', DATA, name, false, ['deriveBits', 'deriveKey']);
      const how = { name, hash: 'SHA-256', salt: DATA, iterations: 2, info: DATA };
      log(
        hex(await subtle.deriveBits(how, key, 64)),
        await errorOf(() => subtle.deriveBits(how, key, 7)),
      );
      const derived = await subtle.deriveKey(how, key, { name: 'HMAC', hash: 'SHA-512' }, true, [
        'sign',
      ]);
      log(hex(await subtle.exportKey('raw', derived)));
    }
  },
  async 'bad arguments'(log) {
    log(await errorOf(() => setTimeout('code' as never)));
    log(await errorOf(() => nodeCrypto.randomInt(0)));
  },
};

async function logOf(snippet: Snippet): Promise<unknown[]> {
  const lines: unknown[] = [];
  await snippet((...values) => void lines.push(values));
  return [...lines];
}

/** The log of each run. */
async function simulate(snippet: Snippet, faults: 'clock'[] = [], runs = 1): Promise<unknown[][]> {
  const logs: unknown[][] = [];
  class Runner extends Process {
    done = false;
    override async start(): Promise<void> {
      logs.push(await logOf(snippet));
      await turn();
      this.done = true;
    }
    receive(): void {}
  }
  await fuzz({ processes: { a: Runner }, faults, eventually: ({ a }) => a.done }, { runs });
  return logs;
}

test.each(Object.entries(SNIPPETS))('as on Node: %s', async (_, snippet) => {
  // From the event loop, as a handler would be called.
  const real = await new Promise((resolve) => setImmediate(() => resolve(logOf(snippet))));
  expect(real).not.toEqual([]);
  expect((await simulate(snippet))[0]).toEqual(real);
});

test('all clocks show virtual time', async () => {
  const [lines] = await simulate(async (log) => {
    await promises.setTimeout(2_100);
    log(process.uptime(), process.hrtime.bigint(), process.hrtime(), process.hrtime([0, 9e8]));
    log(Date.now() - performance.timeOrigin, Date.parse(Date()) - performance.timeOrigin);
  });
  expect(lines).toEqual([
    [2.1, 2_100_000_000n, [2, 1e8], [1, 2e8]],
    [2_100, 2_000],
  ]);
});

test('when the clock jumps back, only Date does', async () => {
  const clocks = {
    date: Date.now,
    now: () => performance.now(),
    uptime: process.uptime,
    hrtime: process.hrtime.bigint,
  };
  const watch: Snippet = (log) =>
    Promise.all(
      Object.entries(clocks).map(async ([name, read]) => {
        for (let step = 0; step < 30; step++) {
          const before = read();
          await promises.setTimeout(10);
          if (read() < before) log(name);
        }
      }),
    );
  expect(new Set((await simulate(watch, ['clock'], 20)).flat(2))).toEqual(new Set(['date']));
});

test("each process has its own host's name and pid", async () => {
  const names: string[] = [];
  class Worker extends Process {
    override start() {
      names.push(`${hostname()}:${process.pid}`);
      this.note('started');
    }
    receive() {}
  }
  await fuzz(
    { processes: { a: Worker, b: Worker }, invariant: () => true },
    { runs: 1, storms: 0 },
  );
  expect(names).toEqual(['a:1000', 'b:1001']);
});
