/** The thread that has the real sockets of a `Database`. It does one action at a time. */
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { type Client, connect } from '../driver.ts';
import { CHANGES_SERVER, codeOf } from '../sql.ts';
import type { Frame } from '../wire.ts';
import { Backend } from './backend.ts';
import { type Job, Scheduler } from './scheduler.ts';
import { takeSnapshot } from './snapshot.ts';
import {
  adaptSchema,
  type SchemaFacts,
  setClock,
  standIns,
  TIMEOUTS,
  withStandIns,
  withStoredTimeouts,
} from './stand-ins.ts';

export interface ThreadData {
  readonly driver: string;
  readonly url: string;
  readonly isOwnServer: boolean;
  readonly port: MessagePort;
  readonly hasReplied: Int32Array;
}

export type Actions = typeof actions;
export type Reply = { value: unknown; version: number } | { error: string };

/** Nothing may depend on real time, on other processes, or on where the server stands. */
const SETTINGS = [
  ...TIMEOUTS.flatMap((name) => [`${name}=0`, `kata.${name}=0`]),
  'deadlock_timeout=24d',
  'max_parallel_workers_per_gather=0',
  'jit=off',
  'synchronous_commit=off',
  'timezone=UTC',
  'lc_messages=C',
  'log_min_messages=fatal',
].map((each) => `-c ${each}`);

const { driver, url, isOwnServer, port, hasReplied } = workerData as ThreadData;

function connectWith(settings = ''): Promise<Client> {
  const address = new URL(url);
  const given = address.searchParams.get('options') ?? '';
  address.searchParams.set('options', [given, ...SETTINGS, settings].join(' '));
  return connect(driver, address.href);
}

const admin = await connectWith();
const scheduler = new Scheduler(
  admin,
  async (settings) => new Backend(await connectWith(withStoredTimeouts(settings))),
);
let reader: Client;
let schema: SchemaFacts;
let restore: Awaited<ReturnType<typeof takeSnapshot>>;

const actions = {
  begin: async (epochMs: number) => void (await admin.query(standIns(epochMs))),

  async setUp(option: string, sql: string) {
    if (!isOwnServer && CHANGES_SERVER.test(codeOf(sql)))
      throw new Error(`The ${option} changes more than its own database, so leave url out.`);
    // On a connection of its own, because a dump changes settings.
    const client = await connectWith();
    await client.query(`set seed = 0; ${withStandIns(sql)}`).catch(({ message }: Error) => {
      throw new Error(`The ${option} of postgres() failed: ${message}.`);
    });
    await client.end();
    schema = await adaptSchema(admin);
  },

  async takeSnapshot() {
    restore = await takeSnapshot(admin);
    // No other session moves while an invariant reads, so a wait for a lock would never end.
    reader = await connectWith('-c default_transaction_read_only=on -c lock_timeout=1s');
  },

  /** Begins a run. Resolves with what the schema uses that isn't simulated. */
  async reset() {
    await scheduler.closeAll();
    await restore(scheduler.written);
    scheduler.written.clear();
    scheduler.version++;
    return schema.unsimulated;
  },

  async rows(sql: string, parameters: readonly unknown[], nowMs: number) {
    const adapted = withStandIns(sql);
    const readsClock = schema.readsClock || adapted !== sql;
    if (readsClock) await reader.query(setClock(nowMs));
    const { rows } = await reader.query<object>(adapted, parameters).catch(({ code, message }) => {
      throw new Error(code === '55P03' ? TABLE_IS_LOCKED : `rows() failed: ${message}.`);
    });
    if (rows === undefined) throw new Error('rows() takes one statement at a time.');
    return { rows, readsClock };
  },

  run: (session: number, job: Job) => scheduler.run(session, job),
  cancel: (session: number, error: Frame) => scheduler.cancel(session, error),
  close: (session: number) => scheduler.close(session),
  closeAll: () => scheduler.closeAll(),
};

const TABLE_IS_LOCKED =
  "rows() can't read a table that a transaction has locked against readers. Use LOCK … IN EXCLUSIVE MODE, or judge the history.";

port.on('message', async ([name, args]: [keyof Actions, unknown[]]) => {
  try {
    const value: unknown = await Reflect.apply(actions[name], undefined, args);
    port.postMessage({ value, version: scheduler.version } satisfies Reply);
  } catch (error) {
    port.postMessage({ error: (error as Error).message } satisfies Reply);
  }
  Atomics.store(hasReplied, 0, 1);
  Atomics.notify(hasReplied, 0);
});
parentPort?.postMessage('ready');
