// Who runs. The database and the log never crash, and note each change for the checks to read.
import { Process, type ProcessId } from '#harness';
import {
  Consumer,
  type Message,
  type Order,
  Relay,
  type Row,
  Shop,
} from '../transactional-outbox.ts';

export const tea = { id: 'tea', price: 3 };
/** Costs the same as tea, so that only their ids tell them apart. */
export const jam = { id: 'jam', price: 3 };
export const cake = { id: 'cake', price: 5 };
export const piano = { id: 'piano', price: 900 };
/** Is sold out, so its transaction rolls back. */
export const caviar = { id: 'caviar', price: 70 };

/** How long the slow orders take to commit. All others commit at once. */
export const COMMIT_MS = { cake: 150, piano: 120_000 };
const RECORDS_PER_FETCH = 10;

/** A note has one of these fields, except that the consumer's reports have the last two. */
export interface Noted {
  readonly committed: Order;
  readonly inserted: Row;
  readonly deleted: Row;
  readonly appended: Order;
  readonly revenue: number;
  readonly offset: number;
}

export class Database extends Process<Message> {
  orders: Order[] = [];
  outbox: Row[] = [];
  #lastRowId = 0;
  #transactions = new Map<string, { orders: Order[]; rows: Row[] }>();

  receive(message: Message, from: ProcessId): void {
    if (message.type === 'transaction') this.begin(message.orders, message.outbox);
    if (message.type === 'select') {
      const rows = this.outbox.filter(({ rowId }) => rowId > message.after);
      this.send(from, { type: 'rows', rows: rows.toSorted((a, b) => a.rowId - b.rowId) });
    }
    if (message.type === 'delete') {
      const deleted = this.outbox.find(({ rowId }) => rowId === message.rowId);
      this.outbox = this.outbox.filter((row) => row !== deleted);
      if (deleted) this.note(`deletes row ${deleted.rowId}`, { deleted });
    }
  }

  /** The rows get their ids now, but stay invisible until the commit. */
  begin(orders: Order[], events: Order[]): void {
    // An order's id is its primary key, so a copy of its transaction fails.
    const name = orders[0]?.id ?? `row ${this.#lastRowId + 1}`;
    if (this.#transactions.has(name)) return;
    const rows = events.map((event) => ({ rowId: ++this.#lastRowId, event }));
    this.#transactions.set(name, { orders, rows });
    for (const row of rows) this.note(`${row.event.id} gets row ${row.rowId}`, { inserted: row });

    if (name === 'caviar') this.note('rolls caviar back');
    else if (name === 'cake' || name === 'piano') this.setTimer(name, COMMIT_MS[name]);
    else this.commit(name);
  }

  /** A large transaction inserts so many rows, and rolls back. */
  wasteIds(count: number): void {
    this.#lastRowId += count;
  }

  override timeout(name: string): void {
    this.commit(name);
  }

  commit(name: string): void {
    const { orders, rows } = this.#transactions.get(name)!;
    this.orders.push(...orders);
    this.outbox.push(...rows);
    for (const order of orders) this.note(`commits ${order.id}`, { committed: order });
  }
}

export class Log extends Process<Message> {
  events: Order[] = [];

  receive(message: Message, from: ProcessId): void {
    if (message.type === 'publish') {
      const { event, rowId } = message;
      this.note(`${event.id} at offset ${this.events.length}`, { appended: event });
      this.events.push(event);
      if (rowId !== undefined) this.send(from, { type: 'published', rowId });
    }
    if (message.type === 'fetch') {
      const { offset } = message;
      const events = this.events.slice(offset, offset + RECORDS_PER_FETCH);
      if (events.length > 0) this.send(from, { type: 'records', offset, events });
    }
  }
}

// An early guarantee leaves out the processes that people haven't written yet.
export const shopAlone = { shop: Shop, db: Database, log: Log };
export const withRelay = { shop: Shop, db: Database, relay: Relay, log: Log };
export const withConsumer = { ...withRelay, consumer: Consumer };
