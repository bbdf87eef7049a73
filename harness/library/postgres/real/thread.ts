/** The thread that has the real sockets of a `Database`. It does one action at a time. */
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { type Client, connect } from '../driver.ts';
import { READS_CLOCK, READS_SERVER_STATE, unsimulatedIn } from '../sql.ts';
import type { Frame } from '../wire.ts';
import { Backend } from './backend.ts';
import { Clock } from './clock.ts';
import { adaptSchema, type SchemaFacts } from './schema.ts';
import { type Job, Scheduler } from './scheduler.ts';
import { runScript } from './script.ts';
import { takeSnapshot } from './snapshot.ts';
import { restartUuids, standIns, TIMEOUTS, withStandIns, withStoredTimeouts } from './stand-ins.ts';

export interface ThreadData {
  readonly driver: string;
  readonly url: string;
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

const { driver, url, port, hasReplied } = workerData as ThreadData;

function connectWith(settings = ''): Promise<Client> {
  const address = new URL(url);
  const given = address.searchParams.get('options') ?? '';
  address.searchParams.set('options', [given, ...SETTINGS, settings].join(' '));
  return connect(driver, address.href);
}

const admin = await connectWith();
const clock = new Clock(admin);
const scheduler = new Scheduler(
  admin,
  clock,
  async (settings) => new Backend(await connectWith(withStoredTimeouts(settings))),
);
let reader: Client;
let schema: SchemaFacts;
let unsimulatedInSeed: string | undefined;
/** Whether the current run has `preciseSql`. */
let isPrecise: boolean | undefined;
const databaseSettings = () => (isPrecise ? schema.settings : '');
let restore: Awaited<ReturnType<typeof takeSnapshot>>;

const actions = {
  begin: async (epochMs: number) => void (await admin.query(standIns(epochMs))),

  async setUp(option: string, sql: string) {
    if (option === 'schema') await admin.query(restartUuids(1));
    else unsimulatedInSeed = unsimulatedIn(sql);
    // On a connection of its own, because a dump changes settings.
    const client = await connectWith();
    await runScript(client, option, withStandIns(sql));
    await client.end();
    schema = await adaptSchema(admin);
  },

  async takeSnapshot() {
    restore = await takeSnapshot(admin);
  },

  /** Begins a run. Resolves with what the schema uses that isn't simulated. */
  async reset(preciseSql: boolean) {
    if (isPrecise !== preciseSql) {
      isPrecise = preciseSql;
      await reader?.end();
      // No other session moves while an invariant reads, so a wait for a lock would never end.
      reader = await connectWith(
        `${withStoredTimeouts(databaseSettings())} -c default_transaction_read_only=on -c lock_timeout=1s`,
      );
    }
    await scheduler.closeAll();
    await restore(scheduler.written);
    await scheduler.reset(schema, preciseSql);
    return [...schema.unsimulated, unsimulatedInSeed];
  },

  async rows(sql: string, parameters: readonly unknown[], nowMs: number) {
    const adapted = withStandIns(sql);
    const readsClock = schema.readsClock || READS_CLOCK.test(sql);
    const readsServerState = isPrecise && (schema.readsServerState || READS_SERVER_STATE.test(sql));
    if (readsClock) await reader.query(clock.sqlForInvariant(nowMs));
    const { rows } = await reader.query<object>(adapted, parameters).catch(({ code, message }) => {
      throw new Error(code === '55P03' ? TABLE_IS_LOCKED : `rows() failed: ${message}.`);
    });
    if (rows === undefined) throw new Error('rows() takes one statement at a time.');
    return { rows, readsClock, readsServerState };
  },

  run: (session: number, job: Job) =>
    scheduler.run(session, { ...job, settings: `${databaseSettings()} ${job.settings}` }),
  commit: (session: number, nowMs: number) => scheduler.commit(session, nowMs),
  cancel: (session: number, error: Frame, nowMs: number) => scheduler.cancel(session, error, nowMs),
  close: (session: number, nowMs: number) => scheduler.close(session, nowMs),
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
