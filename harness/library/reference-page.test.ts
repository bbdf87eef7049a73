/** The messages that the library's reference shows come from these systems. */
import { test } from 'vitest';
import { expectShown } from '../dev/checks/shown-output.ts';
import { failureOf } from './failure-of.ts';
import { fuzz, serve, Service } from './index.ts';

test('a server that never works', async () => {
  class Billing extends Service {
    override start(): void {
      serve(() => {
        throw new Error('CURRENCY is not set');
      });
    }
  }
  class Shop extends Service {
    async pay(order: string): Promise<void> {
      await fetch('http://billing/charges', { method: 'POST', body: order });
    }
  }
  const processes = { shop: Shop, billing: Billing };
  const { message } = await failureOf(
    fuzz({ processes, calls: { shop: { pay: ['tea'] } }, invariant: () => true }, { budget: 30 }),
  );
  expectShown('docs/library/reference.md', 'no-work', message);
});

test('state in a module', async () => {
  const seen = new Set<string>();
  class Billing extends Service {
    charges = 0;
    charge(order: string): void {
      if (!seen.has(order)) this.charges++;
      seen.add(order);
    }
  }
  const { message } = await failureOf(
    fuzz(
      {
        processes: { billing: Billing },
        calls: { billing: { charge: ['tea'] } },
        invariant: ({ billing }) => billing.charges <= 1,
      },
      { budget: 30 },
    ),
  );
  expectShown('docs/library/reference.md', 'module-state', message);
});
