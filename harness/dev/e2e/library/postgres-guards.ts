/**
 * End-to-end tests of the library's `postgres()`. They check that a migration leaves a server that the user supplies as
 * it was, that errors name their line, and that Fastify and a second copy of `pg` work in a run.
 */
import { AsyncResource } from 'node:async_hooks';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { copy } from '../../../base/platform/files.js';
import { failureText } from '../../../library/failure-of.ts';
import type * as Library from '../../../library/index.ts';
import { runScript } from '../../../library/postgres/real/script.ts';
import type { Undo } from '../../../library/keeper.ts';
import { startServer } from '../../../library/postgres/real/server.ts';
import { NAME } from './packed-library.ts';
import type { PostgresFixture } from './postgres-fixture.ts';

let root: string;
let load: NodeJS.Require;
let library: typeof Library;
let url: string;

/** Runs SQL statements on a new connection, and returns the rows of each. */
async function ask(address: string, ...statements: string[]): Promise<unknown[]> {
  const client = new (load('pg').Client)(address);
  await client.connect();
  try {
    const results = [];
    for (const sql of statements) results.push((await client.query(sql)).rows);
    return results;
  } finally {
    await client.end();
  }
}

const serverState = () =>
  ask(url, 'table pg_roles', 'table pg_db_role_setting', 'select datname from pg_database');

/** Declares the tests within a suite that has installed the library and started a server, which takes long. */
export function testGuards(getFixture: () => PostgresFixture): void {
  beforeAll(() => {
    ({ root, url, load, library } = getFixture());
  });

  test.each([
    ['text', 'create table t (); do $$ begin alter database postgres connection limit 99; end $$'],
    ['text that gives a new role members', 'create role staff role postgres'],
    [
      'a function',
      (at: string) => ask(at, 'reset role', 'alter database postgres set work_mem = 64'),
    ],
  ])("a migration as %s can't change the server", async (_, schema) => {
    const before = await serverState();
    expect(await failureText(library.postgres({ schema, url }))).toContain('so leave url out');
    expect(await serverState()).toEqual(before);
  });

  test("a dump, and a superuser's changes to the scratch database, work and leave no role", async () => {
    const before = await serverState();
    const schema = `\\restrict a1
      create extension pageinspect; create schema app;
      create table app.t (n serial, id uuid default gen_random_uuid());
      alter table app.t owner to postgres, enable row level security;\n\\unrestrict a1`;
    const seed = (at: string) =>
      ask(
        at,
        'create index concurrently on app.t (n)',
        'create table u (n serial); truncate u restart identity',
        'insert into app.t default values',
        `alter database ${new URL(at).pathname.slice(1)} set work_mem = 64`,
      );
    await (await library.postgres({ schema, seed, url })).stop();
    expect(await serverState()).toEqual(before);
  });

  describe('a role that a migration creates', () => {
    // The suite's server won't do: a role stays as long as any scratch database is in use.
    beforeAll(async () => {
      const undos: Undo[] = [];
      url = await startServer(undos);
      return async () => {
        ({ url } = getFixture());
        for (const undo of undos.toReversed()) await undo();
      };
    });
    /** Blocks until a condition holds. PostgreSQL has no notification for locks or roles. */
    const until = (condition: string) =>
      `do $$ begin while not (${condition}) loop perform pg_sleep(0.01); end loop; end $$`;
    const ifMissing = (role: string) => `do $$ begin
      if not exists (select from pg_roles where rolname = '${role}') then create role ${role}; end if;
    end $$;`;

    test('is shared by tests that overlap, and goes with the last of them', async () => {
      const before = await serverState();
      const first = await library.postgres({
        schema: 'create role app; create user "App 2" in role app',
        url,
      });
      const schema = async (at: string) => {
        const db = load('drizzle-orm/node-postgres').drizzle(at);
        await db.execute(`${ifMissing('app')} ${ifMissing('reader')} create user "App 2"`);
        await first.stop();
        await db.execute('create table t (); grant select on t to app, reader, "App 2"');
        await db.$client.end();
      };
      await (await library.postgres({ schema, url })).stop();
      expect(await serverState()).toEqual(before);
    });

    test('can be created by two transactions at once', async () => {
      const before = await serverState();
      const untilSecondWaits = until('exists (select from pg_locks where not granted)');
      const schema = async (at: string) => {
        const first = new (load('pg').Client)(at);
        await first.connect();
        await first.query(`begin; ${ifMissing('raced')}`);
        await Promise.all([
          ask(at, `${ifMissing('raced')} grant usage on schema public to raced`),
          first.query(`${untilSecondWaits}; commit`).finally(() => first.end()),
        ]);
      };
      await (await library.postgres({ schema, url })).stop();
      expect(await serverState()).toEqual(before);
    });

    test('goes after a failure too, but no role that somebody else has made or needs', async () => {
      const other = new (load('pg').Client)(url);
      await other.connect();
      onTestFinished(() => other.end());
      await other.query('create role r_before');
      // Bound to this context, in which another database may be reached.
      const askAsOther = AsyncResource.bind((sql: string) => other.query(sql));
      const schema = async (at: string) => {
        await ask(at, 'create role r_needed; create role r_own');
        await askAsOther('create role r_meanwhile; grant usage on schema public to r_needed');
        await ask(at, ifMissing('r_meanwhile'), 'create role r_before');
      };
      expect(await failureText(library.postgres({ schema, url }))).toContain(
        '"r_before" already exists',
      );
      const { rows } = await other.query(
        "select rolname from pg_roles where rolname ~ '^r_' order by 1",
      );
      expect(rows).toEqual(['r_before', 'r_meanwhile', 'r_needed'].map((rolname) => ({ rolname })));
    });

    test('goes if the process is killed during the migration', async () => {
      const before = await serverState();
      const code = `import { postgres } from '${NAME}';
        const seed = () => new Promise(() => process.stdout.write('made', () => process.stdin.resume()));
        await postgres({ schema: 'create role orphan', seed, url: '${url}' });`;
      writeFileSync(join(root, 'orphan.js'), code);
      const child = spawn(process.execPath, ['orphan.js'], { cwd: root });
      const said = await Promise.race([once(child.stdout, 'data'), once(child, 'exit')]);
      child.kill('SIGKILL');
      expect(`${said}`).toBe('made');
      await ask(url, until("not exists (select from pg_roles where rolname = 'orphan')"));
      expect(await serverState()).toEqual(before);
    });

    test.each([
      "do $$ begin execute 'create role app'; end $$",
      'create role app; alter role app login',
      'create role app; grant app to postgres',
    ])('has to be created first for %j', async (schema) => {
      expect(await failureText(library.postgres({ schema, url }))).toContain(
        'Create the role first',
      );
    });
  });

  test.each([
    [
      "select ';';\n-- A comment;\ncreate table a (n int references b);\nselect",
      'line 3: relation "b"',
    ],
    ['create table a (n int);\nCOPY a FROM stdin;\n1\n\\.', 'line 2: only psql can run COPY'],
  ])('the error in %j names its line', async (schema, sentence) => {
    const client = new (load('pg').Client)(url);
    await client.connect();
    onTestFinished(() => client.end());
    expect(await failureText(runScript(client, 'schema', schema))).toContain(sentence);
  });

  test('an error names its line, although the SQL before it is rewritten', async () => {
    const schema = "select '🙂🙂', now(); create role ada;\nselect 1 +\n)";
    expect(await failureText(library.postgres({ schema, url }))).toContain('line 3: syntax error');
  });

  test("a function's error is one sentence, also if a package has wrapped it", async () => {
    const schema = (at: string) =>
      ask(at, 'table acounts').catch((cause) => {
        throw new Error('Failed query:\ntable acounts', { cause });
      });
    await expect(library.postgres({ schema, url })).rejects.toThrow(
      /^The schema of postgres\(\) failed.*: table acounts: relation "acounts" does not exist\.$/,
    );
  });

  test("Fastify's logger writes into the counterexample, and causes no warning", async () => {
    const fastify = load('fastify');
    class Api extends library.Service {
      override start() {
        library.serve(fastify({ logger: true }).get('/', async () => 'tea'));
      }
      async read() {
        await fetch('http://api/');
      }
    }
    const system = { processes: { api: Api }, calls: { api: { read: [undefined] } } };
    const log = vi.spyOn(console, 'log');
    await library.fuzz({ ...system, invariant: () => true }, { runs: 5 });
    expect(log.mock.lastCall?.[0]).toMatch(/^fuzz passed(?!.*Warning)/s);
    expect(await failureText(library.fuzz({ ...system, eventually: () => false }))).toContain(
      'incoming request reqId=req-1',
    );
  });

  test('Fastify answers with rows from a second copy of pg', async () => {
    const Db = await library.postgres({ schema: 'create table t as select 7 as n', url });
    onTestFinished(Db.stop);
    const second = join(root, 'other/node_modules/pg');
    copy(join(root, 'node_modules/pg'), second);
    const { Pool } = load(second);
    const fastify = load('fastify');
    let answer: unknown;
    class Api extends library.Service {
      #pool = new Pool({ connectionString: url });
      override start() {
        library.serve(fastify().get('/', async () => (await this.#pool.query('table t')).rows));
      }
      async read() {
        answer = await (await fetch('http://api/')).json();
      }
    }
    const calls = { api: { read: [undefined] } };
    const system = { processes: { api: Api, db: Db }, calls, invariant: () => true };
    await library.fuzz(system, { runs: 1, storms: 0 });
    expect(answer).toEqual([{ n: 7 }]);
  });
}
