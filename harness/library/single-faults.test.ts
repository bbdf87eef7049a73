import { fuzz, type FuzzOptions, Process, serve, Service } from './index.ts';
import { expect, test, vi } from 'vitest';
import { failureOf, failureText } from './failure-of.ts';

vi.spyOn(console, 'log').mockImplementation(() => {});
/** Without storms, a bug can't be found by luck. */
const SYSTEMATIC = { runs: 1, storms: 0, singleFaults: 100 };
/** Plain runs only lose so many messages of a link, counted from the first. */
const STEPS = 8;

class Bank extends Service {
  commits = this.disk.read<number>('commits') ?? 0;
  override start() {
    serve((request: Request) => new Response(this.run(new URL(request.url).pathname.slice(1))));
  }
  run(statement: string) {
    if (statement !== 'commit') return 'rows';
    this.disk.write('commits', ++this.commits);
    this.disk.flush();
    return 'committed';
  }
}

class Shop extends Service<{ bank: Bank }> {
  ask(statement: string): Promise<unknown> {
    return this.request('bank', 'run', statement);
  }
  async pay() {
    for (let i = 0; i < STEPS; i++) await this.ask('select');
    await this.commit();
  }
  commit(): Promise<unknown> {
    return this.ask('commit').catch(() => this.ask('commit'));
  }
}

class HttpShop extends Shop {
  override ask(statement: string) {
    return fetch(`http://bank/${statement}`);
  }
}

class BodyRetryingShop extends HttpShop {
  override async commit() {
    return (await this.ask('commit')).text().catch(() => this.ask('commit'));
  }
}

test.each([
  ['lose', Shop, '9th message bank→shop: lost'],
  ['crash', Shop, 'bank crashes in the middle of a step'],
  ['lose', HttpShop, '9th message bank→shop: lost'],
  ['partition', HttpShop, 'link bank→shop cut'],
  ['lose', BodyRetryingShop, 'half of its body'],
] as const)('one late %s breaks %o on ten seeds, and replays', async (fault, shop, cause) => {
  const search = (options: FuzzOptions) =>
    fuzz(
      {
        processes: { shop, bank: Bank },
        calls: { shop: { pay: [undefined] } },
        faults: [fault],
        mayReject: () => true,
        invariant: ({ bank }) => bank.commits <= 1,
      },
      options,
    );
  for (let seed = 1; seed <= 10; seed++) {
    const { message, run } = await failureOf(search({ ...SYSTEMATIC, seed }));
    expect(message).toContain(cause);
    expect(run.faults).toHaveLength(1);
    expect(await failureText(search({ replay: run }))).toContain(cause);
  }
});

class Diary extends Process<string> {
  said: string[] = [];
  say(word: string) {
    this.said.push(word);
    this.send('b', word);
  }
  receive(word: string) {
    this.disk.write('word', word);
    this.disk.flush();
  }
}

const diaries = (changes: object, options: FuzzOptions) =>
  fuzz(
    {
      processes: { a: Diary, b: Diary },
      calls: { a: { say: ['x', 'y'] } },
      faults: ['lose'],
      invariant: ({ a }) => 'xy'.startsWith(a.said.join('')),
      eventually: ({ a }) => a.said.length === 2,
      ...changes,
    },
    options,
  );

// The workloads have 1, 2, 2 and 2 calls. A call has one message, and three crash points in b.
test.each([
  [{}, SYSTEMATIC, 'all 7'],
  [{}, { runs: 3 }, '3 of 7'],
  [{ faults: ['crash'], mayCrash: ['b'] }, SYSTEMATIC, 'all 21'],
])('a test that counts on its whole list passes: %o, %o', async (changes, options, share) => {
  const { tried } = await diaries(changes, options);
  expect(tried).toContain(`(${share} single faults)`);
});

test.each([
  { runs: 1 },
  { storms: 0 },
  { aimedStorms: 0 },
  { quorumStorms: 0 },
  { singleFaults: 0 },
])('%o has no single faults', async (options) => {
  expect((await diaries({}, { runs: 3, ...options })).tried).not.toContain('single');
});

test('single faults need a fault that they can use', async () => {
  expect(await failureText(diaries({ faults: ['pause'] }, SYSTEMATIC))).toContain(
    'singleFaults needs',
  );
});

test('a call begins after a slow one has returned', async () => {
  class Store extends Service {
    isWritten = false;
    read() {
      return this.isWritten;
    }
    async write() {
      await new Promise((resolve) => setTimeout(resolve, 4_000));
      this.isWritten = true;
    }
  }
  const search = fuzz(
    {
      processes: { store: Store },
      calls: { store: { read: [undefined], write: [undefined] } },
      faults: ['crash'],
      invariant: (_, history) => history.every(({ result }) => !result) || 'read after write',
    },
    SYSTEMATIC,
  );
  expect(await failureText(search)).toContain('read after write');
});

test('a call that gives up unless another comes soon passes, with a warning', async () => {
  class Door extends Service {
    isOpen = false;
    hasEntered = false;
    async enter() {
      await new Promise((resolve) => setTimeout(resolve, 200));
      if (!this.isOpen) throw new Error('still shut');
      this.hasEntered = true;
    }
    open() {
      this.isOpen = true;
    }
  }
  await fuzz(
    {
      processes: { door: Door, other: Door },
      calls: { door: { enter: [undefined], open: [undefined] } },
      faults: ['lose'],
      invariant: () => true,
      eventually: ({ door }) => door.hasEntered,
    },
    SYSTEMATIC,
  );
  expect(console.log).toHaveBeenLastCalledWith(expect.stringMatching(/Warning.*still\sshut/s));
});
