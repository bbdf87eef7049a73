/* oxlint-disable typescript/no-explicit-any -- The kata installs neither pg nor drizzle, so it doesn't have their types. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, watch } from 'node:fs';
import { createRequire } from 'node:module';
import { type AddressInfo, connect, createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { remove } from '../../../base/platform/files.js';
import { failureText } from '../../../library/failure-of.ts';
import type * as Library from '../../../library/index.ts';
import type { Undo } from '../../../library/keeper.ts';
import { findPrograms, startServer } from '../../../library/postgres/real/server.ts';
import { expectShown } from '../../checks/shown-output.ts';
import {
  blocksOf,
  counterexampleIn,
  NAME,
  projectWithScripts,
  runVitest,
} from './packed-library.ts';
import { testGuards } from './postgres-guards.ts';
import { testMigrations } from './postgres-migrations.ts';
import { testRestarts } from './postgres-restarts.ts';
import {
  ALIKE,
  DIFFERENT,
  MIGRATION,
  ONE_JOB,
  playSessions,
  type TwoSessionScript,
} from './postgres-sessions.ts';
import { type Sql, transaction } from './postgres-transaction.ts';
import type { Folder } from '../setup/small-kata.ts';

type Work = (pool: any, id: string) => Promise<unknown>;
type Rows = Library.Postgres['rows'];

const SCHEMA = `
  create table accounts (id int primary key, balance int);
  create table payouts (n serial, id uuid default gen_random_uuid(), at timestamptz default current_timestamp,
    account int references accounts, key text unique);`;
const SEED = 'insert into accounts values (1, 100), (2, 100)';
const ONCE = { runs: 1, storms: 0 };
const BROKEN = /ECONN|ETIMEDOUT|Connection terminated|not queryable/;

let project: Folder;
let load: NodeJS.Require;
let library: typeof Library;
let url: string;
let Db: Awaited<ReturnType<typeof Library.postgres>>;

const ignore = () => {};
const sleep = (virtualMs: number) => new Promise((resolve) => setTimeout(resolve, virtualMs));
const makePool = (config?: object) =>
  new (load('pg').Pool)(config)
    .on('error', ignore)
    .on('connect', (client: any) => client.on('error', ignore));

/** Each client does the work once. */
function systemOf(work: Work, holds: (rows: Rows) => boolean, clients = ['a', 'b']): any {
  class App extends library.Service {
    #pool = makePool({ host: 'not.used.invalid', ssl: true });
    work = () => work(this.#pool, this.id);
  }
  return {
    processes: { db: Db, ...Object.fromEntries(clients.map((id) => [id, App])) },
    calls: Object.fromEntries(clients.map((id) => [id, { work: [undefined] }])),
    faults: ['lose', 'duplicate', 'delay', 'partition', 'pause', 'crash'],
    mayReject: (error: any) => BROKEN.test(`${error.cause ?? error}`) || error.code === '40001',
    invariant: ({ db }: any) => holds(db.rows.bind(db)),
  };
}

/** What one client's work returns in a run without faults. */
async function resultOf(work: Work, db = Db): Promise<any> {
  let result: unknown;
  const keep: Work = async (...args) => void (result = await work(...args));
  const { processes, calls, invariant } = systemOf(keep, () => true, ['a']);
  await library.fuzz({ processes: { ...processes, db }, calls, invariant }, ONCE);
  return result;
}

async function onServer(sql: string, address = url): Promise<any[]> {
  const pool = makePool({ connectionString: address });
  return (await pool.query(sql).finally(() => pool.end())).rows;
}

describe.runIf(findPrograms())('the built library, if PostgreSQL is installed', () => {
  const undos: Undo[] = [];
  const log = vi.spyOn(console, 'log').mockImplementation(ignore);

  beforeAll(async () => {
    project = await projectWithScripts();
    undos.push(() => remove(project.root));
    load = createRequire(join(project.root, 'package.json'));
    library = load(NAME);
    url = await startServer(undos);
    Db = await library.postgres({ schema: SCHEMA, seed: SEED, url });
    undos.push(Db.stop);
  });
  afterAll(async () => {
    for (const undo of undos.toReversed()) await undo();
  });

  const [example = ''] = blocksOf('docs/library/postgres.md');

  function runInVitest(code: string): string {
    project.write({ 'bank.test.ts': code });
    return runVitest(project);
  }

  test('the example of the manual prints what it says, on a throwaway server', () => {
    expectShown('docs/library/postgres.md', 'overdrawn', counterexampleIn(runInVitest(example)));
  });

  // docs/figures.md has the time of this test.
  test('the example of the manual passes with its fix', () => {
    const fixed = example.replace("from account');", "from account for update');");
    expect(runInVitest(fixed)).toContain('fuzz passed 800 runs');
  });

  test("the manual's workload shows a lost update and write skew, and passes at serializable", () => {
    const [workload = ''] = blocksOf('docs/library/isolation.md');
    const output = runInVitest(workload);
    const anomalyAt = (title: string) => counterexampleIn(output, title).split('\n\n')[0]!;
    const lostUpdate = anomalyAt('read committed, judged as snapshot isolation');
    const writeSkew = anomalyAt('repeatable read, judged as serializable');
    expectShown('docs/library/isolation.md', 'lost-update', lostUpdate);
    expectShown('docs/library/isolation.md', 'write-skew', writeSkew);
    expect(output).toContain('fuzz passed 100 runs');
    expect(output).toContain('2 failed | 1 passed');
  });

  const isCovered = (rows: Rows) => rows('select sum(balance) from accounts')[0].sum >= 0;
  const isNeverNegative = (rows: Rows) =>
    rows('select from accounts where balance < 0').length === 0;
  const claim = (locking: string) => (pool: any) =>
    pool.query(`update accounts set balance = balance - 100
      where id = (select id from accounts where balance > 0 limit 1 ${locking})`);
  const BUGS: Record<string, [make: (isRight: boolean) => object, shows: RegExp]> = {
    'a missing FOR UPDATE, through drizzle': [
      (isRight) => {
        const { pgTable, integer } = load('drizzle-orm/pg-core');
        const { drizzle } = load('drizzle-orm/node-postgres');
        const { sql } = load('drizzle-orm');
        const accounts = pgTable('accounts', { balance: integer() });
        const withdraw = async (tx: any) => {
          const read = tx.select().from(accounts);
          const [{ balance }] = await (isRight ? read.for('update') : read);
          if (balance >= 60) await tx.update(accounts).set({ balance: sql`balance - ${60}` });
        };
        return systemOf((pool) => drizzle(pool).transaction(withdraw), isCovered);
      },
      /select balance from accounts.*select balance from accounts.*balance - 60/,
    ],
    'write skew under REPEATABLE READ': [
      (isRight) =>
        systemOf((pool, id) => {
          const withdraw = async (sql: Sql) => {
            const [{ sum }] = await sql('select sum(balance) from accounts');
            if (sum >= 150)
              await sql('update accounts set balance = -50 where id = $1', [id === 'a' ? 1 : 2]);
          };
          const level = isRight ? 'serializable' : 'repeatable read';
          return transaction(pool, withdraw, `begin isolation level ${level}`);
        }, isCovered),
      /repeatable.*sum=200.*sum=200/,
    ],
    'a claim in one statement, without a lock': [
      (isRight) => systemOf(claim(isRight ? 'for update skip locked' : ''), isNeverNegative),
      /update accounts.*update accounts.*waits for a lock/,
    ],
    'a retry after the answer to COMMIT was lost': [
      (isRight) => {
        const insert = 'insert into payouts (key) values ($1) on conflict do nothing';
        const pay = (pool: any) => transaction(pool, (sql) => sql(insert, [isRight ? 'k' : null]));
        const isPaidOnce = (rows: Rows) => rows('select from payouts').length <= 1;
        const system = systemOf((pool) => pay(pool).catch(() => pay(pool)), isPaidOnce, ['a']);
        return { ...system, faults: ['lose'] };
      },
      /4th message db→a: lost.*COMMIT.*connection reset.*insert into payouts/,
    ],
  };

  test.each(Object.entries(BUGS))('finds %s, and passes the repair', async (_, [make, shows]) => {
    expect(await failureText(library.fuzz(make(false) as never))).toMatch(shows);
    await library.fuzz(make(true) as never, { runs: 30 });
  });

  test('finds a lost update within ten runs, on each of ten seeds', async () => {
    const deposit: Work = async (pool) => {
      for (let nth = 0; nth < 3; nth++) await pool.query('table payouts');
      const [{ balance }] = (await pool.query('select balance from accounts where id = 1')).rows;
      await pool.query('update accounts set balance = $1 where id = 1', [balance + 1]);
      return true;
    };
    const invariant = ({ db }: any, history: readonly Library.Operation[]) =>
      db.rows('select balance from accounts where id = 1')[0].balance - 100 >=
        history.filter(({ result }) => result).length || 'an update is lost';
    for (let seed = 1; seed <= 10; seed++) {
      const search = library.fuzz(
        { ...systemOf(deposit, () => true), invariant },
        { seed, budget: 10 },
      );
      expect(await failureText(search)).toContain('an update is lost');
    }
  });

  describe('compared with a plain server', () => {
    let Migrated: typeof Db;
    const plain = () => url.replace('/postgres?', '/plain?');
    beforeAll(async () => {
      await onServer('create database plain');
      await onServer(MIGRATION, plain());
      const schema = (address: string) => onServer(MIGRATION, address);
      Migrated = await library.postgres({ schema, seed: ONE_JOB, url });
      return Migrated.stop;
    });
    const simulated = (sessions: TwoSessionScript) =>
      resultOf((pool) => playSessions(sessions, pool), Migrated);
    const real = (sessions: TwoSessionScript) =>
      onServer(ONE_JOB, plain()).then(() =>
        playSessions(sessions, makePool({ connectionString: plain() })),
      );

    test.each(Object.entries(ALIKE))('%s: alike in two runs', async (_, sessions) => {
      const result = await real(sessions);
      expect([await simulated(sessions), await simulated(sessions)]).toEqual([result, result]);
    });

    test.each(Object.entries(DIFFERENT))('%s: named by a warning', async (name, sessions) => {
      expect(await simulated(sessions)).not.toEqual(await real(sessions));
      expect(log.mock.lastCall?.[0]).toContain(name);
    });

    test("a warning says that the seed's time survives a Date", async () => {
      await simulated((a) => a('table jobs').then(([job]: any) => a('select $1 < now()', job.at)));
      expect(log.mock.lastCall?.[0]).toContain("microsecond in the seed's now()");
    });

    test("an extension's UUIDs are seeded, and those of uuidv7() rise", async () => {
      const draw: TwoSessionScript = (a) =>
        a('select uuidv7(), public.uuid_generate_v4() from generate_series(1, 9)');
      const rows: any[] = await simulated(draw);
      expect(await simulated(draw)).toEqual(
        rows.toSorted((a, b) => (a.uuidv7 < b.uuidv7 ? -1 : 1)),
      );
    });
  });

  test('a run that version 0.5.0 kept replays to the same failure', async () => {
    const { sql, run, failure } = load(join(import.meta.dirname, 'postgres-kept-run.json'));
    const system = systemOf(
      (pool) => pool.query(sql).catch(() => pool.query(sql)),
      () => true,
      ['a'],
    );
    system.invariant = ({ db }: any) => db.rows('select p::text from payouts p')[1]?.p ?? true;
    expect(await failureText(library.fuzz(system, { replay: run }))).toContain(failure);
  });

  test('an invariant sees a lock, although nothing was committed', async () => {
    const isFree = (rows: Rows) => !rows("select from pg_locks where locktype = 'advisory'")[0];
    const system = systemOf((pool) => pool.query('select pg_advisory_lock(1)'), isFree);
    expect(await failureText(library.fuzz({ ...system, faults: [] }, ONCE))).toMatch(
      /^invariant failed/,
    );
  });

  test('a run in which one COMMIT frees four waiters replays alike, 20 times of 20', async () => {
    const pay: Work = (pool, id) =>
      transaction(pool, async (sql) => {
        await sql({ name: 'take', text: 'update accounts set balance = balance - 1 where id = 1' });
        return sql('insert into payouts (key) values ($1) returning *, random()', [id]);
      });
    const seen = new Set<string>();
    const isUnfinished = (rows: Rows) =>
      rows('table payouts').length < 5 || !seen.add(JSON.stringify(rows('table payouts')));
    const system = systemOf(pay, isUnfinished, [...'abcde']);
    const { run } = await library.fuzz(system).catch((error) => error);
    seen.clear();
    // A message names its page by a hash of the whole trace.
    const messages = new Set<string>();
    for (let nth = 0; nth < 20; nth++)
      messages.add(await failureText(library.fuzz(system, { replay: run })));
    expect([...messages]).toEqual([expect.stringMatching(/^invariant failed.*\.html/)]);
    expect(seen.size).toBe(1);
  });

  const lock = (id: number) => `update accounts set balance = balance + 1 where id = ${id}`;
  const hold = (pool: any, ms: number) =>
    transaction(pool, (sql) => sql(lock(1)).then(() => sleep(ms)));
  const codeOf = (promise: Promise<unknown>) =>
    promise.then(
      () => 'ok',
      (error) => error.code ?? error.message,
    );

  test('one of two deadlocked transactions gives way', async () => {
    const both = (pool: any, first: number) =>
      codeOf(transaction(pool, (sql) => sql(lock(first)).then(() => sql(lock(3 - first)))));
    expect(await resultOf((pool) => Promise.all([both(pool, 1), both(pool, 2)]))).toEqual([
      '40P01',
      'ok',
    ]);
  });

  test('a stuck run shows the rows that were read, and a pool that has run dry', async () => {
    const leak: Work = async () => {
      const pool = makePool({ max: 1 });
      await pool.connect();
      await pool.query('insert into payouts default values');
    };
    const eventually = ({ db }: any) => db.rows('table payouts').length > 0;
    expect(await failureText(library.fuzz({ ...systemOf(leak, () => true), eventually }))).toMatch(
      /db.rows\('table payouts'\) is \[\].*waits for its pool/,
    );
  });

  test('an exhausted pool shows among ten open transactions', async () => {
    const order = (pool: any, nth: number) =>
      transaction(pool, async (sql) => {
        await sql('insert into payouts (key) values ($1)', ['k'.repeat(30 + nth)]);
        await pool.query('table accounts');
      });
    const work: Work = (pool) => Promise.all([...Array(10).keys()].map((nth) => order(pool, nth)));
    const system = { ...systemOf(work, () => true, ['a']), faults: [], eventually: () => false };
    expect(await failureText(library.fuzz(system, ONCE))).toMatch(
      /begin #\d+ \(left open\).*waits for its pool: 10 of 10/,
    );
  });

  test('a transaction that goes back to the pool shows with the next BEGIN', async () => {
    const work: Work = async (pool) => {
      await pool.query('begin');
      for (let nth = 1; nth < 40; nth++) await pool.query(`select 1 as ${'k'.repeat(nth)}`);
      await transaction(pool, (sql) => sql('delete from accounts'));
    };
    const system = systemOf(work, (rows) => rows('table accounts').length > 0, ['a']);
    expect(await failureText(library.fuzz({ ...system, faults: [] }, ONCE))).toMatch(
      /begin #2 \(left open\).*begin #42 \(the transaction of #2 is still open\)/,
    );
  });

  test('a search in which no statement succeeds says so', async () => {
    await resultOf((pool) => transaction(pool, (sql) => sql(SEED)).catch(() => 'refused'));
    expect(log.mock.lastCall?.[0]).toContain('db answered its one request with error 23505');
  });

  test('timeouts count virtual time', async () => {
    const wait = (pool: any, begin?: string) =>
      sleep(100).then(() => codeOf(transaction(pool, (sql) => sql(lock(1)), begin)));
    const codes = await resultOf((pool) =>
      Promise.all([
        codeOf(hold(makePool({ idle_in_transaction_session_timeout: 3_000 }), 4_000)),
        wait(pool, "begin; set local lock_timeout = '1min'"),
        wait(pool, "begin; set local lock_timeout = '2s'"),
        wait(makePool({ statement_timeout: 1 })),
      ]),
    );
    expect(codes).toEqual([expect.stringMatching(BROKEN), 'ok', '55P03', '57014']);
  });

  test('a statement still commits after its client has given up', async () => {
    const result = await resultOf(async (pool) => {
      const impatient = sleep(100).then(() => makePool({ query_timeout: 50 }).query(lock(1)));
      const [code] = await Promise.all([codeOf(impatient), hold(pool, 500)]);
      return [code, (await pool.query('select balance from accounts where id = 1')).rows];
    });
    expect(result).toEqual(['Query read timeout', [{ balance: 102 }]]);
  });

  test("a migration's defaults, views and triggers get the virtual clock, and each run its seed", async () => {
    const migration = `create schema "My app";
      create table "My app".jobs (id int generated always as identity, twice int generated always as (id * 2) stored,
        made timestamptz default current_timestamp(3), touched timestamptz, note text) partition by list (note);
      create table rest partition of "My app".jobs default;
      create view jobs as select *, now() as seen from "My app".jobs;
      create function touch() returns trigger language plpgsql as 'begin new.touched = NOW(); return new; end';
      create trigger touch before insert on rest for each row execute function touch();
      alter function touch set lock_timeout = 1; create policy past on rest using (made < current_timestamp)`;
    const insert = `insert into "My app".jobs (note) values ('now() für') returning note`;
    const schema = (address: string) => onServer(migration, address);
    const Migrated = await library.postgres({ schema, seed: insert, url });
    onTestFinished(Migrated.stop);
    const work: Work = async (pool) => {
      await sleep(Date.UTC(2024, 0) + 970 - Date.now());
      return transaction(pool, (sql) => sql(insert).then(() => sql('table jobs')));
    };
    const [seeded, began] = [0, 1_000].map((ms) => new Date(Date.UTC(2024, 0) + ms));
    const rows = [
      { id: 1, twice: 2, made: seeded, touched: seeded, seen: began, note: 'now() für' },
      { id: 2, twice: 4, made: began, touched: began, seen: began, note: 'now() für' },
    ];
    expect([await resultOf(work, Migrated), await resultOf(work, Migrated)]).toEqual([rows, rows]);
    expect(log.mock.lastCall?.[0]).toMatch(/timeout in the function touch[^]*row-level security/);
  });

  test('the seed and the runs get a mocked date, and a seed of another date gets a warning', async () => {
    onTestFinished(() => void vi.useRealTimers());
    vi.setSystemTime('1999-06-01');
    const seed = 'insert into payouts default values';
    const Dated = await library.postgres({ schema: SCHEMA, seed, url });
    onTestFinished(Dated.stop);
    const work: Work = async (pool) =>
      (await pool.query('select at, extract(year from now())::int as year from payouts')).rows;
    expect(await resultOf(work, Dated)).toEqual([{ at: new Date('1999-06-01'), year: 1999 }]);
    expect(log.mock.lastCall?.[0]).not.toContain('the seed of postgres()');
    await resultOf(work);
    expect(log.mock.lastCall?.[0]).toContain('the seed of postgres() ran at 2024-01-01');
  });

  test('a new connection has nothing of an earlier one', async () => {
    const work: Work = async (pool) => {
      const { rows } = await pool.query({
        name: 'look',
        text: "select current_setting('work_mem') as mem, count(*) from pg_locks where locktype = 'advisory'",
      });
      await pool.query(`create table if not exists accounts (); create temp table scrap (n serial primary key);
        set work_mem = '1MB'; select pg_advisory_lock(1)`);
      return rows[0];
    };
    await resultOf(work);
    expect(await resultOf(work)).toEqual({ mem: '4MB', count: '0' });
  });

  test.each([
    ['table acounts', '"acounts" does not exist'],
    ['copy accounts from stdin', "COPY can't be simulated"],
    ['select pg_sleep(1)', 'pg_sleep() takes real time'],
    ['/* tidy */ drop database template1', 'this DROP DATABASE changes the server'],
    [{ text: 'table accounts', rows: 1 }, "a cursor can't be simulated"],
  ])('%j is refused by name, even if the code catches it', async (sql, why) => {
    expect(await failureText(resultOf((pool) => pool.query(sql).catch(ignore)))).toContain(why);
  });

  test.each([
    ['listen jobs; notify jobs', 'LISTEN (it hears nothing)'],
    ['begin; delete from accounts; commit', 'a query string that writes and commits'],
    ['select txid_current() > 0', "txid_current isn't simulated"],
    ["insert into accounts values ('one')", 'with the error 22P02'],
  ])('a pass warns of %s', async (sql, warning) => {
    await resultOf((pool) => pool.query(sql).catch(ignore));
    expect(log.mock.lastCall?.[0]).toContain(warning);
  });

  test('a pool without listeners, a mistake in rows() and modelCheck each get a sentence', async () => {
    const careless: Work = () => hold(new (load('pg').Pool)(), 10);
    expect(await failureText(library.fuzz(systemOf(careless, () => true)))).toContain(
      "an 'error' event without a listener ends Node",
    );
    const writing = systemOf(careless, (rows) => rows('delete from payouts').length === 0);
    expect(await failureText(library.fuzz(writing))).toContain('cannot execute DELETE');
    const checking = library.modelCheck({ processes: { db: Db }, invariant: () => true });
    expect(await failureText(checking)).toContain('so use fuzz');
  });

  test("it never changes a database that it didn't create, and removes its own", async () => {
    await onServer('create table precious as select 1 as n');
    const databases = () => onServer('select datname from pg_database order by 1');
    const before = await databases();
    const open = makePool({ connectionString: url });
    onTestFinished(() => open.end());
    const client = await open.connect();
    const wipe = () => client.query('delete from precious');
    expect(await failureText(resultOf(wipe))).toContain('a real connection to');
    expect(await failureText(library.postgres({ schema: wipe, url }))).toContain(
      "isn't the test's",
    );
    client.release();
    const byUrl = () => codeOf(makePool({ connectionString: url }).query('delete from precious'));
    expect(await failureText(resultOf(byUrl))).toContain('"precious" does not exist');
    const schema = 'alter database postgres set work_mem = 64';
    expect(await failureText(library.postgres({ schema, url }))).toContain('more than its own');
    await (await library.postgres({ schema: SCHEMA, url })).stop();
    expect([await onServer('table precious'), await databases()]).toEqual([[{ n: 1 }], before]);
  });

  /** Plays one client's work, whose nth message hangs. */
  async function resultWithHang(nth: number, work: Work): Promise<unknown> {
    let result: unknown = 'still waits';
    const keep: Work = async (...args) => void (result = await work(...args));
    const calls = [{ id: 'a', method: 'work', atMs: 0 }];
    const faults = [{ kind: 'lose', from: 'a', to: 'db', nth, symptom: 'hang' }];
    const replay = { seed: 1, isStorm: false, durationMs: 3_600_000, calls, faults };
    await library.fuzz({ ...systemOf(keep, () => true, ['a']), faults: ['hang'] }, { replay });
    return result;
  }

  test.each([
    ['a login', 1, { query_timeout: 500 }, 'still waits'],
    ['a login', 1, { connectionTimeoutMillis: 500 }, 'connection timeout'],
    ['a statement', 2, { statement_timeout: 500 }, 'still waits'],
    ['a statement', 2, { query_timeout: 500 }, 'Query read timeout'],
  ])('%s hangs as message %i, with %j: %s', async (_, nth, config, outcome) => {
    expect(
      await resultWithHang(nth, () => makePool(config).query('select').catch(String)),
    ).toContain(outcome);
  });

  test.each([
    [0, '55P03'],
    [1, 'locked'],
  ])(
    'behind a hung connection with an idle timeout of %i ms, a wait for its lock ends as on a real server: %s',
    async (idleMs, outcome) => {
      const LOCK = 'select pg_advisory_xact_lock(7)';
      const work = async (connectionString: string) => {
        const holder = new (load('pg').Client)({ connectionString }).on('error', ignore);
        await holder.connect();
        await holder.query(`set idle_in_transaction_session_timeout = ${idleMs}; begin; ${LOCK}`);
        await holder.query({ text: 'commit', query_timeout: 1 }).catch(ignore);
        await holder.end();
        const pool = makePool({ connectionString: url, lock_timeout: idleMs > 0 ? 0 : 100 });
        return pool
          .query(LOCK)
          .then(
            () => 'locked',
            ({ code }: any) => code,
          )
          .finally(() => pool.end());
      };
      // This proxy passes nothing on from the commit onwards, and keeps its connection to the server open.
      const address = new URL(url);
      const upstream = connect(Number(address.port), address.hostname).on('error', ignore);
      const proxy = createServer((client) => {
        upstream.pipe(client.on('error', ignore));
        client.on('data', (bytes) =>
          bytes.includes('commit') ? client.pause() : upstream.write(bytes),
        );
        upstream.on('close', () => client.destroy());
      }).listen(0, address.hostname);
      onTestFinished(() => {
        upstream.destroy();
        proxy.close();
      });
      await once(proxy, 'listening');
      address.port = `${(proxy.address() as AddressInfo).port}`;
      expect([await work(address.href), await resultWithHang(3, () => work(url))]).toEqual([
        outcome,
        outcome,
      ]);
    },
  );

  const getFixture = () => ({ root: project.root, load, library, url, Db });
  testGuards(getFixture);
  testRestarts(getFixture);
  testMigrations(getFixture);

  test('bad options, and a machine without PostgreSQL, get one sentence', async () => {
    const refusalOf = (options: object) =>
      failureText(library.postgres({ schema: '', ...options }));
    expect(await refusalOf({ schema: 'create tabel a', url })).toMatch(/^The schema .*"tabel"\.$/);
    expect(await refusalOf({ url: 'localhost' })).toContain('has to look like postgres://');
    expect(await refusalOf({ url: url.replace(/:\w+@/, ':wrong@') })).toContain(
      'authentication failed',
    );
    await onServer("create user ada password 'a' createdb");
    expect(await refusalOf({ url: url.replace(/\w+:\w+@/, 'ada:a@') })).toContain('a superuser');
    vi.stubEnv('PG_BIN', project.root);
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(await refusalOf({})).toMatch(/^There's no PostgreSQL server.*apt install postgresql/);
  });

  test.runIf(process.platform !== 'win32').each(['SIGINT', 'SIGKILL'])(
    'no server is left after %s',
    async (signal) => {
      const code = `import { postgres } from '${NAME}';
        let address;
        await postgres({ schema: (url) => (address = url) });
        process.stdout.write(address, () => process.stdin.resume());`;
      project.write({ 'wait.js': code });
      const child = spawn(process.execPath, ['wait.js'], { cwd: project.root, detached: true });
      const address = `${await once(child.stdout, 'data')}`;
      const folder = dirname((await onServer('show data_directory', address))[0].data_directory);
      const watcher = watch(dirname(folder));
      // oxlint-disable-next-line no-restricted-properties -- Like Ctrl-C, it signals the whole process group.
      process.kill(-Number(child.pid), signal);
      while (existsSync(folder)) await once(watcher, 'change');
      watcher.close();
      expect(await codeOf(onServer('select', address))).toBe('ECONNREFUSED');
    },
  );
});
