import { expect, test, vi } from 'vitest';
import { failureText } from './failure-of.ts';
import { fuzz, isolated, Service, type Transaction } from './index.ts';

/** Each call records a transaction that reads x as empty, appends to it, and has this outcome. */
function fuzzUpdates(outcome: Transaction['outcome'], callers: readonly string[]) {
  class Updater extends Service {
    transactions: Transaction[] = [];
    update(): void {
      const steps = [
        { type: 'read', key: 'x', items: [] },
        { type: 'append', key: 'x', item: this.id.toUpperCase() },
      ] as const;
      this.transactions = [{ name: this.id, steps, outcome }];
    }
  }
  return fuzz(
    {
      processes: { a: Updater, b: Updater },
      calls: Object.fromEntries(callers.map((id) => [id, { update: [undefined] }])),
      invariant: ({ a, b }) => isolated([...a.transactions, ...b.transactions], 'serializable'),
    },
    { budget: 10 },
  );
}

test('an anomaly fails the test, with each reason of its cycle', async () => {
  expect(await failureText(fuzzUpdates('committed', ['a', 'b']))).toMatch(
    /Lost update: .* a must come before b, because .* b must come before a, because b read x as/,
  );
});

test('a history that is only empty at first passes', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  await fuzzUpdates('committed', ['a']);
  expect(log.mock.lastCall?.[0]).toContain('fuzz passed');
  log.mockRestore();
});

test.each(['aborted', 'unknown'] as const)(
  "it's no pass if every transaction's outcome is %s",
  async (outcome) => {
    expect(await failureText(fuzzUpdates(outcome, ['a', 'b']))).toContain(
      'No transaction that reads anything has committed.',
    );
  },
);
