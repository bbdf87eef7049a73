// A system for `npm run bench bugs`, which counts the planted bugs that `fuzz` finds. The code is correct unless one of
// `BUGS` is switched on. Each order must be charged at most once, and a confirmed order must be charged.
import { serve, Service } from '../../../library/index.ts';
import { Hono } from 'hono';
import ky from 'ky';
import { ALL_BUT_CLOCK, anySystem, type PlantedProtocol } from './protocol.ts';

const BUGS = ['no-key', 'key-race', 'keys-in-memory', 'answers-early'] as const;
type Bug = (typeof BUGS)[number];
type Charge = { readonly key: string; readonly order: string };

/** An HTTP service with idempotency keys: a Hono app with a database, and a ky client that retries. */
export const billing: PlantedProtocol<Bug> = {
  name: 'billing',
  bugs: BUGS,
  system: (bug) =>
    anySystem({
      processes: { shop: Shop, billing: () => new Billing(bug), db: Database },
      calls: { shop: { pay: ['tea', 'cake'] } },
      faults: ALL_BUT_CLOCK.filter((fault) => fault !== 'duplicate'),
      mayReject: ({ name, message }) =>
        message === 'fetch failed' || ['NetworkError', 'TimeoutError', 'HTTPError'].includes(name),
      invariant: ({ db }) =>
        new Set(db.charges.map(({ order }) => order)).size === db.charges.length || 'charged twice',
      eventually: ({ shop, db }) =>
        shop.paid.every((paid) => db.charges.some(({ order }) => order === paid)) ||
        'confirmed, but never charged',
    }),
};

class Shop extends Service {
  readonly paid: string[] = [];

  async pay(order: string): Promise<void> {
    await ky
      .post('http://billing/charges', {
        json: { order },
        headers: { 'idempotency-key': crypto.randomUUID() },
        timeout: 1_000,
        retry: { limit: 3, methods: ['post'], retryOnTimeout: true },
      })
      .json();
    this.paid.push(order);
  }
}

class Billing extends Service<{ db: Database }> {
  readonly #bug: Bug | undefined;
  readonly #seen = new Set<string>();

  constructor(bug: Bug | undefined) {
    super();
    this.#bug = bug;
  }

  override start(): void {
    const app = new Hono().post('/charges', async (c) => {
      const { order } = await c.req.json<Charge>();
      const charged = this.#charge({ key: c.req.header('idempotency-key') ?? '', order });
      if (this.#bug === 'answers-early') charged.catch(() => {});
      else await charged;
      return c.json({ ok: true }, 201);
    });
    serve(app.onError((error, c) => c.text(error.message, 503)));
  }

  async #charge(charge: Charge): Promise<void> {
    switch (this.#bug) {
      case 'no-key':
        return this.request('db', 'insert', charge);
      case 'key-race':
        if (await this.request('db', 'has', charge.key)) return;
        return this.request('db', 'insert', charge);
      case 'keys-in-memory':
        if (this.#seen.has(charge.key)) return;
        this.#seen.add(charge.key);
        return this.request('db', 'insert', charge);
      default:
        return this.request('db', 'insertUnique', charge);
    }
  }
}

class Database extends Service {
  readonly charges = this.disk.read<Charge[]>('charges') ?? [];

  has(key: string): boolean {
    return this.charges.some((charge) => charge.key === key);
  }

  insert(charge: Charge): void {
    this.charges.push(charge);
    this.disk.write('charges', this.charges);
    this.disk.flush();
  }

  insertUnique(charge: Charge): void {
    if (!this.has(charge.key)) this.insert(charge);
  }
}
