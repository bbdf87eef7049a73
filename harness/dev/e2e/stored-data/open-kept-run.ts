// Replays a run that the library has kept, on the system in which it was found.
import type { ServerResponse } from 'node:http';
import { failureOf } from '../../../library/failure-of.ts';
import { fuzz, serve, Service } from '../../../library/index.ts';
import { readFixture } from './fixtures.ts';

class Billing extends Service {
  charges = 0;

  override start(): void {
    serve((_: unknown, response: ServerResponse) => {
      this.charges++;
      response.end();
    });
  }
}

/** Tries a charge once more if it fails, so a lost response makes it charge twice. */
class Shop extends Service {
  orders = 0;

  async pay(order: string): Promise<void> {
    this.orders++;
    const charge = () => fetch(`http://billing/${order}`, { method: 'POST' });
    await charge()
      .catch(charge)
      .catch(() => {});
  }
}

/** The failure's first line, and the calls and faults that it lists. */
export async function openKeptRun(fixture: string): Promise<readonly string[]> {
  const { message } = await failureOf(
    fuzz(
      {
        processes: { shop: Shop, billing: Billing },
        calls: { shop: { pay: ['tea'] } },
        faults: ['lose'],
        invariant: ({ billing, shop }) => billing.charges <= shop.orders || 'charged twice',
      },
      { replay: JSON.parse(readFixture(fixture).toString()) },
    ),
  );
  const [headline = '', causes = ''] = message.split('\n\n');
  return [headline, ...(causes.match(/(?<=· ).*/g) ?? [])];
}
