import { Hono } from 'hono';
import { describe, expect, test, vi } from 'vitest';
import { failureText } from './failure-of.ts';
import { runInProcess } from './in-process.ts';
import { fuzz, type FuzzOptions, modelCheck, Process, serve, Service } from './index.ts';

type Handler = (request: Request, charge: () => void) => Response | Promise<Response>;

const post = (body = 'tea') => fetch('http://billing/charges', { method: 'POST', body });
const ok = () => new Response();
const down = () => Promise.reject(new Error('down'));

/** What fuzz prints or throws, in one line. */
async function fuzzOutput(
  pay: () => unknown,
  handler: Handler = ok,
  more = {},
  options?: FuzzOptions,
) {
  class Shop extends Service {
    pay = async () => void (await pay());
    health(): void {}
  }
  class Billing extends Service {
    charges = 0;
    override start(): void {
      serve((request: Request) => handler(request, () => this.charges++));
    }
  }
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  const text: string = await fuzz(
    {
      processes: { shop: Shop, billing: Billing },
      calls: { shop: { pay: [undefined], health: [undefined] } },
      mayReject: () => true,
      invariant: ({ billing }) => billing.charges <= 1 || 'charged twice',
      ...more,
    },
    { runs: 20, storms: 0, ...options },
  ).then(
    () => log.mock.lastCall?.[0],
    (error: Error) => error.message,
  );
  log.mockRestore();
  return text.replaceAll(/\s+/g, ' ');
}

function deduplicating(seen = new Set<string>()): Handler {
  return async (request, charge) => {
    const key = await request.text();
    if (!seen.has(key)) charge();
    seen.add(key);
    return ok();
  };
}

function withMemoizedToken(): () => Promise<Response> {
  let token: number | undefined;
  return async () => post(`${(token ??= (await post('login')).status)}`);
}

const QUIET_PASS = /^fuzz passed(?!.*Warning)/;

describe('state that outlives a run', () => {
  test('a limit that is reached late is refused, with the event and the remedy', async () => {
    let left = 15;
    expect(await fuzzOutput(() => (left-- > 0 ? post() : down()))).toMatch(
      /^A run went differently.*First: .*shop sends billing.*Again: .*pay fails: down.*isolate\(\)/,
    );
  });

  test.each([[[]], [['lose', 'crash']]])(
    'a memoized token is refused, with the faults %j',
    async (faults) => {
      expect(await fuzzOutput(withMemoizedToken(), ok, { faults })).toMatch(
        /^A run went differently.*First: .*login/,
      );
    },
  );

  test('a circuit breaker that a fault opens for all later runs is refused', async () => {
    let failures = 0;
    const pay = async (): Promise<unknown> =>
      failures > 0 ? down() : post().catch(() => (failures++, pay()));
    expect(await fuzzOutput(pay, ok, { faults: ['lose'] }, { runs: 50 })).toMatch(
      /^A run went differently.*shop now rejects calls/,
    );
  });

  const calls = [{ id: 'shop', method: 'pay', atMs: 0 }];
  const replay = { seed: 1, isStorm: true, durationMs: 100, calls, faults: [] };
  test.each([{}, { replay }])('a set of random keys is refused (%#)', async (options) => {
    expect(await fuzzOutput(() => post(crypto.randomUUID()), deduplicating(), {}, options)).toMatch(
      /^A run went differently.*can hide a bug.*charges is 1 Again: .*charges is 0/,
    );
  });

  test('a replay whose repeat has no login blames that, and not its faults', async () => {
    const pay = withMemoizedToken();
    const faults = [{ kind: 'lose', from: 'shop', to: 'billing', nth: 2 }];
    const options = { replay: { ...replay, faults } };
    expect(await fuzzOutput(pay, ok, { faults: ['lose'] }, options)).toMatch(
      /^A run went differently/,
    );
  });

  test('a violation that only comes from earlier runs is no counterexample', async () => {
    let paid = 0;
    expect(await fuzzOutput(() => paid++, ok, { invariant: () => paid < 10 })).toMatch(
      /^A run passed, but failed when we repeated it.*outlives a run/,
    );
  });

  test('a failure that vanishes shows what differed', async () => {
    expect(await fuzzOutput(() => post('a').then(() => post('b')), deduplicating())).toMatch(
      /^A run failed, but not when we repeated it.*first failure was: .*First: .*Again: /,
    );
  });

  test.each([
    ['passes', () => {}],
    ['fails elsewhere', () => JSON.parse('{')],
  ])('the first failure is printed if every later run %s', async (_, later) => {
    let isFirst = true;
    const work = () => {
      if (!isFirst) return later();
      isFirst = false;
      throw new Error('no settings');
    };
    expect(await failureText(runInProcess(work))).toMatch(
      /The first failure was: a threw Error.*: no settings at \S*false-pass\.test\.ts:\d+/,
    );
  });

  test('a logged metric and a lazily built router pass', async () => {
    let requests = 0;
    const app = new Hono().post('/charges', ok);
    const pay = () => post().then(() => console.info(requests++));
    expect(await fuzzOutput(pay, (request) => app.fetch(request))).toMatch(QUIET_PASS);
  });

  test('shared metrics in a public field pass', async () => {
    const metrics = new Set<number>();
    class Shop extends Service {
      metrics = metrics;
      override start = () => this.note(`${this.metrics.add(Math.random()).size > 0}`);
    }
    const system = { processes: { shop: Shop }, calls: {}, invariant: () => true };
    expect(await fuzzOutput(ok, ok, system)).toMatch(QUIET_PASS);
  });

  test('a lazy random id passes, although it shifts the jitter', async () => {
    let id: string | undefined;
    const pay = async () => {
      await post((id ??= crypto.randomUUID()) + crypto.randomUUID());
      setTimeout(() => {}, Math.random() * 1_000);
    };
    expect(await fuzzOutput(pay)).toMatch(QUIET_PASS);
  });

  test('ids from a counter pass, and are named', async () => {
    let id = 0;
    expect(await fuzzOutput(() => post(`id-${id++}`))).toMatch(/^fuzz passed.*Warning.*id-0.*id-1/);
  });

  test('modelCheck refuses it, too', async () => {
    const seen = new Set<string>();
    class Billing extends Process {
      charges = 0;
      receive(): void {}
      charge(key: string): void {
        if (!seen.has(key)) this.charges++;
        seen.add(key);
      }
    }
    const system = { processes: { a: Billing }, calls: { a: { charge: ['tea'] } } };
    await expect(modelCheck({ ...system, invariant: () => true })).rejects.toThrow(
      /variable\s+outside/,
    );
  });
});

describe('work that never got done', () => {
  const status = (code: number) => () => new Response(null, { status: code });

  test.each([
    [down, ok, /^shop.pay never succeeded in any run \(pay fails: down\)/],
    [() => new Promise(() => {}), ok, /^shop.pay never returned in any run,/],
    [post, status(401), /^billing answered all 20 requests with 401/],
    [() => post().catch(ok), Response.error, /^no request to billing succeeded/],
    [post, status(404), /^billing answered all 20 requests with 404/],
    [post, down, /^billing answered all 20 requests with 500 \(.*throws: down\)/],
    [post, status(503), /^billing answered all 20 requests with 503/],
    [() => new Promise(() => setInterval(ok, 2_000)), ok, /^shop.pay never/],
  ])('fails the test although another method returns (%#)', async (pay, handler, expected) => {
    expect(await fuzzOutput(pay, handler)).toMatch(expected);
  });

  test('shows the rejection and a run without faults if no call ever returns', async () => {
    const pay = () => fetch('http://billing/NaN', { method: 'PUT' }).then(down);
    const more = { calls: { shop: { pay: [undefined] } }, faults: ['lose'] };
    expect(await fuzzOutput(pay, () => new Response('undefined'), more)).toMatch(
      /^No call ever.*\(shop.pay fails: down\)\. Here is a run without faults.*PUT \/NaN #1.*200 undefined #1/,
    );
  });

  test('is only a warning if sometimes says what has to happen', async () => {
    const sometimes = { 'a call': (_: object, history: unknown[]) => history.length > 0 };
    expect(await fuzzOutput(post, down, { sometimes })).toMatch(
      /^fuzz passed.*Warning: billing answered/,
    );
  });

  test('is only a warning for an endless loop whose result eventually judges, but not for a rejection', async () => {
    const loop = () => new Promise(() => setInterval(ok, 2_000));
    const more = { eventually: () => true };
    expect(await fuzzOutput(loop, ok, more)).toMatch(/^fuzz passed.*Warning: shop.pay never/);
    expect(await fuzzOutput(down, ok, more)).toMatch(/^shop.pay never succeeded/);
  });

  test('is a warning if it only gets done in another phase', async () => {
    const slow = () => new Promise((resolve) => setTimeout(resolve, 30_000));
    expect(await fuzzOutput(slow, ok, {}, { storms: 3 })).toMatch(
      /^fuzz passed.* in any plain run/,
    );
  });
});

describe('a lazy query, which has then but is no promise', () => {
  const query = () => ({
    // oxlint-disable-next-line unicorn/no-thenable
    then: (resolve: () => void, reject: () => void) => down().then(resolve, reject),
  });
  class Shop extends Service {
    pay(): unknown {
      this.setTimer('soon', 1);
      return this.send('shop', 'hello');
    }
    health(): void {}
    override receive(): void {}
    override timeout(): void {}
  }
  const toldWith = (methods: object, mayReject = () => false) => {
    const shop = () => Object.assign(new Shop(), methods);
    return fuzzOutput(ok, ok, { processes: { shop }, invariant: () => true, mayReject });
  };

  test.each(['pay', 'start', 'receive', 'timeout'])('runs if %s returns it', async (name) => {
    expect(await toldWith({ [name]: query })).toMatch(/^shop threw Error.*down/);
  });

  test('may reject as mayReject allows', async () => {
    expect(await toldWith({ pay: query }, () => true)).toMatch(
      /^shop.pay never succeeded.*pay fails: down/,
    );
  });

  test("doesn't run if a callback of setTimeout returns it, as in Node", async () => {
    expect(await toldWith({ pay: () => void setTimeout(query) })).toMatch(QUIET_PASS);
  });
});
