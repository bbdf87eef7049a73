import { beforeAll, describe, expect, test, vi } from 'vitest';
import { failureOf, failureText } from './failure-of.ts';
import { fuzz, linearizable, Process, register, Service } from './index.ts';

beforeAll(() => void vi.spyOn(console, 'log').mockImplementation(() => {}));

/** Each takes the other for dead after ten heartbeats' time. */
const detector = (beatMs: number) => {
  class Peer extends Process<string> {
    suspects = false;
    override start = () => this.timeout('beat');
    receive = () => this.setTimer('silence', 10 * beatMs);
    override timeout(name: string): void {
      this.suspects ||= name === 'silence';
      this.send(this.peers[0] as string, 'beat');
      this.setTimer('beat', beatMs);
    }
  }
  return {
    processes: { a: Peer, b: Peer },
    faults: ['pause', 'partition'],
    invariant: ({ a }: { a: Peer }) => !a.suspects,
  } as const;
};

test.each([100, 60_000])(
  'a fault outlasts a timeout of ten times %i ms, unless that is ruled out',
  async (beatMs) => {
    const system = detector(beatMs);
    expect(await failureText(fuzz(system, { runs: 100 }))).toMatch(
      /shrunk to 1 of \d+ faults?: .* maxFaultMs/,
    );
    expect(await failureText(fuzz(system, { runs: 100, storms: 0 }))).toBe('passed');
    expect(await failureText(fuzz(system, { runs: 100, maxFaultMs: 6 * beatMs }))).toBe('passed');
  },
);

test('a fault outlasts a deadline of a minute that no timer shows', async () => {
  class Expiring extends Process<number> {
    isLate = false;
    override start = () => this.broadcast(Date.now());
    receive = (sentAt: number) => void (this.isLate ||= Date.now() - sentAt > 60_000);
  }
  const result = fuzz(
    { processes: { a: Expiring, b: Expiring }, faults: ['delay'], invariant: ({ a }) => !a.isLate },
    { runs: 100 },
  );
  expect(await failureText(result)).toMatch(/This takes a fault of 6\d,\d+ ms/);
});

test('a long counterexample counts the faults that it has no room for, and folds idle polls', async () => {
  class Fragile extends Process {
    boots = (this.disk.read<number>('boots') ?? 0) + 1;
    override start(): void {
      this.disk.write('boots', this.boots);
      this.disk.flush();
    }
    receive(): void {}
  }
  const crashes = await failureText(
    fuzz({ processes: { a: Fragile }, faults: ['crash'], invariant: ({ a }) => a.boots < 12 }),
  );
  expect(crashes.match(/· a crashes/g)).toHaveLength(4);
  expect(crashes).toContain('… and 7 more faults');
  const stuck = await failureText(fuzz({ ...detector(100), faults: [], eventually: () => false }));
  expect(stuck).toMatch(/\d+ repeats folded/);
});

test('simultaneous messages race without faults, but not on one link', async () => {
  class Racer extends Process<number> {
    got: string[] = [];
    override start = () => [1, 2].forEach((n) => this.id === 'c' || this.send('c', n));
    receive = (n: number, from: string) => void this.got.push(`${from}${n}`);
  }
  const orders = new Set<string>();
  await fuzz(
    {
      processes: { a: Racer, b: Racer, c: Racer },
      eventually: ({ c }) => orders.add(c.got.join(' ')).size > 0,
    },
    { runs: 20 },
  );
  expect([...orders]).toEqual(['a1 a2 b1 b2', 'b1 b2 a1 a2']);
});

test('after a pause, the code behind an await runs before the next message, as in Node', async () => {
  class Careful extends Process<number> {
    inside = 0;
    most = 0;
    override start = () => [1, 2].forEach((n) => this.broadcast(n));
    async receive(): Promise<void> {
      this.most = Math.max(this.most, ++this.inside);
      await Promise.resolve();
      this.inside--;
    }
  }
  const result = fuzz(
    { processes: { a: Careful, b: Careful }, faults: ['pause'], invariant: ({ a }) => a.most <= 1 },
    { runs: 100 },
  );
  expect(await failureText(result)).toBe('passed');
});

test('a call that may be rejected has an unknown outcome, and its client goes on', async () => {
  class Cell extends Service {
    value: unknown = null;
    get = () => this.value;
    set = (value: unknown) => void (this.value = value);
    read = () => this.request('cell', 'get');
    write = (value: number) => this.request('cell', 'set', value);
  }
  const rejecting = (name: string) =>
    fuzz(
      {
        processes: { cell: Cell },
        clients: { alice: Cell },
        calls: { alice: { write: [1, 2], read: [undefined, undefined] } },
        faults: ['lose', 'delay'],
        mayReject: (error) => error.name === name,
        invariant: (_, history) => linearizable(history, register),
        eventually: (_, history) => history.length === 4,
      },
      { runs: 100 },
    );
  expect(await failureText(rejecting('TimeoutError'))).toBe('passed');
  expect(await failureText(rejecting('AbortError'))).toMatch(/^alice threw TimeoutError/);
});

describe('a kept failure', () => {
  const paying = ({ type = 'pay', most = 1 } = {}) => {
    class Bank extends Process<{ type: string }> {
      paid = 0;
      pay = (order: Map<string, bigint>) => order.has('tea') && this.send('b', { type });
      receive = () => void this.paid++;
    }
    return {
      processes: { a: Bank, b: Bank },
      calls: { a: { pay: [new Map([['tea', 1n]])] } },
      faults: ['duplicate'],
      invariant: ({ b }: { b: Bank }) => b.paid <= most,
    } as const;
  };

  test.each([paying(), detector(100)])(
    'has the same counterexample after JSON: %#',
    async (system) => {
      const { message, run } = await failureOf(fuzz(system as never, { runs: 50 }));
      const again = await failureOf(
        fuzz(system as never, { replay: JSON.parse(JSON.stringify(run)) }),
      );
      expect(again.run).toEqual(run);
      expect(again.message.replaceAll(/(shrunk to|Found in) .*/g, '')).toBe(
        message.replaceAll(/(shrunk to|Found in) .*/g, ''),
      );
    },
  );

  test.each([
    [paying({ most: 2 }), 'passed'],
    [
      paying({ most: 2, type: 'hello' }),
      "hit the 1st message 'pay', and now it hits the 1st message 'hello'",
    ],
    [{ ...paying(), calls: {} }, "a.pay isn't among the calls"],
    [{ ...paying(), faults: [] }, "faults doesn't allow its 'duplicate'"],
  ])('passes only as long as it fits: %#', async (changed, sentence) => {
    const { run } = await failureOf(fuzz(paying()));
    expect(await failureText(fuzz(changed as never, { replay: run }))).toContain(sentence);
  });

  test.each([null, 'run.json', {}])('is not %j', async (replay) => {
    expect(await failureText(fuzz(paying(), { replay: replay as never }))).toMatch(/^replay needs/);
  });
});
