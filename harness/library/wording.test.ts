import { expect, test } from 'vitest';
import { failureOf, failureText } from './failure-of.ts';
import { runInProcess } from './in-process.ts';
import { fuzz, Service } from './index.ts';

const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));

class Bank extends Service {
  balance = 100;
  askedAt = 0;

  async take({ sum }: { sum: number }): Promise<void> {
    this.askedAt = Date.now();
    await sleep(sum);
    await sleep(1);
    this.balance -= sum;
  }
}

class Shop extends Service {
  override async start(): Promise<void> {
    for (let nth = 0; nth < 40; nth++) {
      if (nth === 10) await this.request('bank', 'take', { sum: 3 });
      if (nth === 20) void this.request('bank', 'take', { sum: 777 });
      await this.request('bank', 'take', { sum: 0 });
    }
  }
}

test('requests that led to a change stay among idle ones, and their timers name them', async () => {
  const { message: story } = await failureOf(
    fuzz({ processes: { shop: Shop, bank: Bank }, invariant: ({ bank }) => bank.balance >= 0 }),
  );
  expect(story).toContain('take {sum=3} #11');
  expect(story).toMatch(/shop→bank +take \{sum=777\} #22/);
  expect(story.replaceAll(/[\s│]+/g, ' ')).toMatch(
    /✗ \d+ bank balance: 97 → -680 \(for shop's #22\)/,
  );
  expect(story).toMatch(/\d{3} repeats folded/);
});

test("fields that can't be copied don't hide the failure", async () => {
  class Part {
    owner: Part = this;
    all: Part[] = [];
  }
  class Tangled extends Service {
    parts = Array.from({ length: 20 }, () => new Part());
    part = new Part();
    lazy = {
      get value(): never {
        throw new Error('not loaded');
      },
    };
    term = 0;

    override start(): void {
      for (const part of this.parts) part.all = this.parts;
      setTimeout(() => this.term++, 50);
    }
  }
  const { message: story } = await failureOf(
    fuzz({ processes: { a: Tangled }, invariant: ({ a }) => a.term === 0 || 'a second term' }),
  );
  expect(story).toMatch(/a second term[^]*term: 0 → 1/);
});

test('a bug that was only logged fails the test, but a logged network failure does not', async () => {
  const logging = (error: Error) =>
    failureText(
      runInProcess(() => {
        console.error(error);
        console.error(JSON.stringify({ stack: error.stack }));
        console.error(JSON.stringify({ error: String(error), attempt: 1 }));
        console.error(`${error} (trying again)`);
      }),
    );
  expect(await logging(new TypeError('row is undefined'))).toMatch(
    /^a logged "TypeError: row is undefined"/,
  );
  expect(await logging(new TypeError('fetch failed'))).toBe('passed');
});
