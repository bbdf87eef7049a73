/** What migrations can't do to a given server, and packages that bring their own server or driver. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { copy } from '../../base/platform/files.js';
import { failureText } from '../../library/failure-of.ts';
import type * as Library from '../../library/index.ts';
import { NAME } from './packed-library.ts';

let root: string;
let load: NodeJS.Require;
let library: typeof Library;
let url: string;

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
export function testGuards(getFixture: () => { root: string; url: string }): void {
  beforeAll(() => {
    ({ root, url } = getFixture());
    load = createRequire(join(root, 'package.json'));
    library = load(NAME);
  });

  test.each([
    ['text', 'create table t (); do $$ begin create role ada; end $$'],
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

  test.each([
    ["select '🙂🙂', now();\nselect 1 +\n)", 'line 3: syntax error'],
    [
      "select ';';\n-- A comment;\ncreate table a (n int references b);\nselect",
      'line 3: relation "b"',
    ],
    ['create table a (n int);\nCOPY a FROM stdin;\n1\n\\.', 'line 2: only psql can run COPY'],
  ])('the error in %j names its line', async (schema, sentence) => {
    expect(await failureText(library.postgres({ schema, url }))).toContain(sentence);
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

  test('Fastify answers with rows from a second copy of pg', async () => {
    const Db = await library.postgres({ schema: 'create table t as select 7 as n', url });
    onTestFinished(Db.stop);
    const second = join(root, 'node_modules/other/node_modules/pg');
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
