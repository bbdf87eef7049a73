import { expect, test } from 'vitest';
import type { Budgets } from '../model-checker/exploration.ts';
import { Process } from '../simulator/process.ts';
import { collect, exhaustive, type Guarantee } from '../../teaching/guarantee/guarantee.ts';
import { judge } from '../../teaching/guarantee/judge.ts';
import { violated } from '../checks/verdict.ts';

/** It sets a timer, but never sends again. */
class Shop extends Process<string> {
  override start(): void {
    if (this.id === 'bank') return;
    this.send('bank', 'pay');
    this.setTimer('retry', 100);
  }
  receive(): void {
    this.note('paid');
  }
  override timeout(): void {}
}

const model = {
  processes: { shop: Shop, bank: Shop },
  watch: {
    kinds: ['note' as const],
    start: false,
    next: () => true,
    end: (isPaid: boolean) => void (isPaid || violated('The bank was never paid.')),
  },
};

async function judged(register: () => void) {
  const [guarantee] = await collect(async () => register());
  return judge(guarantee as Guarantee);
}

const within = (budgets: Budgets) =>
  judged(() => exhaustive('paid', 'It pays.', {}, () => ({ ...model, ...budgets })));

test('a pass says its bounds, and which timer never fired', async () => {
  expect((await within({})).tried).toBe(
    "all 2 states, with 0 crashes, 0 network duplicates and 0 timeouts. These bounds never let the timer 'retry' fire.",
  );
  expect((await within({ timeouts: 1 })).tried).toBe(
    'all 4 states, with 0 crashes, 0 network duplicates and up to 1 timeout.',
  );
});

test('with a lost message, a protocol that never retries fails', async () => {
  expect((await within({ loses: 1 })).story).toContain('The bank was never paid.');
});

test('an unknown option is an error, for the type checker too', async () => {
  const { verdict, story } = await judged(() =>
    // @ts-expect-error It's called `loses`.
    exhaustive('paid', 'It pays.', {}, () => ({ ...model, lose: 1 })),
  );
  expect(verdict).toBe('error');
  expect(story).toContain("A model has no option 'lose'. Its options are loses,");
});
