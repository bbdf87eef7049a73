/* oxlint-disable typescript/no-explicit-any -- The kata doesn't install these packages, so it doesn't have their types. */
/**
 * The packages in the manual's table, in their default configurations. Each test only says where its peer is, and gives
 * an SDK dummy credentials. The manual's examples that need such packages run here, too.
 */
import { createServer, type RequestListener } from 'node:http';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { remove } from '../../../base/platform/files.js';
import type * as Library from '../../../library/index.ts';
import { findPrograms } from '../../../library/postgres/real/server.ts';
import { expectShown } from '../../checks/shown-output.ts';
import {
  blocksOf,
  counterexampleIn,
  NAME,
  pageOf,
  projectWithScripts,
  runVitest,
  testedPackages,
} from './packed-library.ts';
import type { Folder } from '../setup/small-kata.ts';
import { hasRedis } from '../../verify/installed.ts';

const TABLE = testedPackages();

let project: Folder;
let load: (name: string) => any;
let library: typeof Library;
const stores: Record<string, (new () => Library.Process) & { stop(): Promise<void> }> = {};
const log = vi.spyOn(console, 'log').mockImplementation(() => {});

beforeAll(async () => {
  project = await projectWithScripts();
  vi.stubEnv('AWS_EC2_METADATA_DISABLED', 'true');
  for (const name of ['AWS_CONFIG_FILE', 'AWS_SHARED_CREDENTIALS_FILE'])
    vi.stubEnv(name, join(project.root, 'none'));
  load = createRequire(join(project.root, 'package.json'));
  library = load(NAME);
  if (hasRedis()) stores.redis = await library.redis({ persistence: 'aof-always' });
  if (findPrograms())
    stores.db = await library.postgres({ schema: 'create table drinks (name text)' });
});
afterAll(async () => {
  for (const store of Object.values(stores)) await store.stop();
  remove(project.root);
});

interface Trial {
  /** Starts the process `api`, or else names the store that the client needs. */
  readonly server: (() => unknown) | 'redis' | 'db';
  /** Makes the client in its process. The function that it returns has to resolve with 'tea'. */
  client(): () => Promise<unknown>;
}

const ignore = () => {};
const standIn = (listener: RequestListener) => () => createServer(listener).listen(80);
const tea = standIn((_, res) => res.end('tea'));
const fetching = () => () => fetch('http://api:3000/').then((response) => response.text());

const TRIALS: Record<string, () => Trial> = {
  Express() {
    const express = load('express');
    return {
      server: () =>
        express()
          .get('/', (_: any, res: any) => res.send('tea'))
          .listen(3000),
      client: fetching,
    };
  },
  Fastify() {
    const fastify = load('fastify');
    return {
      server: () =>
        fastify()
          .get('/', async () => 'tea')
          .listen({ port: 3000 }),
      client: fetching,
    };
  },
  NestJS() {
    const { Controller, Get, Module } = load('@nestjs/common');
    const { NestFactory } = load('@nestjs/core');
    class Drinks {
      list() {
        return 'tea';
      }
    }
    class App {}
    Get()(Drinks.prototype, 'list', Object.getOwnPropertyDescriptor(Drinks.prototype, 'list'));
    Controller()(Drinks);
    Module({ controllers: [Drinks] })(App);
    return { server: async () => (await NestFactory.create(App)).listen(3000), client: fetching };
  },
  Hono() {
    const { Hono } = load('hono');
    const { serve } = load('@hono/node-server');
    return {
      server: () => serve(new Hono().get('/', (c: any) => c.text('tea'))),
      client: fetching,
    };
  },
  axios() {
    const axios = load('axios');
    return {
      server: tea,
      client: () => async () => (await axios.post('https://api/', { a: 1 })).data,
    };
  },
  got() {
    const { default: got } = load('got');
    return { server: tea, client: () => () => got('https://api/').text() };
  },
  Stripe() {
    const Stripe = load('stripe');
    return {
      server: standIn((req, res) => void text(req).then(() => res.end('{"id":"tea"}'), ignore)),
      client() {
        const stripe = new Stripe('sk_test_dummy', { host: 'api', telemetry: false });
        return async () => (await stripe.paymentIntents.create({ amount: 5, currency: 'eur' })).id;
      },
    };
  },
  'AWS SDK'() {
    const { SQSClient, ListQueuesCommand } = load('@aws-sdk/client-sqs');
    return {
      server: standIn((_, res) => res.end('{"QueueUrls":["tea"]}')),
      client() {
        const credentials = { accessKeyId: 'dummy', secretAccessKey: 'dummy' };
        const sqs = new SQSClient({ endpoint: 'https://api', region: 'eu-west-1', credentials });
        return async () => (await sqs.send(new ListQueuesCommand({}))).QueueUrls[0];
      },
    };
  },
  ws() {
    const { WebSocket, WebSocketServer } = load('ws');
    const echo = (socket: any) =>
      socket.on('error', ignore).on('message', (data: Buffer) => socket.send(data));
    return {
      server: () => new WebSocketServer({ port: 8080 }).on('connection', echo),
      client: () => () =>
        new Promise((resolve, reject) => {
          const socket = new WebSocket('wss://api:8080/').on('open', () => socket.send('tea'));
          socket.on('message', (data: Buffer) => resolve(`${data}`)).on('error', reject);
          socket.on('close', () => reject(new Error('closed')));
        }),
    };
  },
  ioredis() {
    const Redis = load('ioredis');
    return {
      server: 'redis',
      client() {
        const redis = new Redis().on('error', ignore);
        return async () =>
          (await redis.multi().set('drink', 'tea', 'EX', 600).get('drink').exec())[1][1];
      },
    };
  },
  'node-redis'() {
    const { createClient } = load('redis');
    return {
      server: 'redis',
      client() {
        const connected = createClient().on('error', ignore).connect();
        return async () =>
          (await (await connected).multi().set('drink', 'tea', { EX: 600 }).get('drink').exec())[1];
      },
    };
  },
  BullMQ() {
    const { Queue, Worker } = load('bullmq');
    return {
      server: 'redis',
      client() {
        const connection = { host: 'redis' };
        const queue = new Queue('drinks', { connection }).on('error', ignore);
        const done = new Promise((resolve) =>
          new Worker('drinks', async ({ name }: any) => resolve(name), { connection }).on(
            'error',
            ignore,
          ),
        );
        return () => queue.add('tea', {}, { delay: 500 }).then(() => done);
      },
    };
  },
  pg() {
    const { Pool } = load('pg');
    return {
      server: 'db',
      client() {
        const pool = new Pool().on('error', ignore);
        return async () =>
          (await pool.query('insert into drinks values ($1) returning name', ['tea'])).rows[0].name;
      },
    };
  },
  'postgres.js'() {
    const postgres = load('postgres');
    return {
      server: 'db',
      client() {
        const sql = (postgres.default ?? postgres)();
        return async () => (await sql`insert into drinks values (${'tea'}) returning name`)[0].name;
      },
    };
  },
};

test('each row of the table has a trial', () => {
  expect([...TABLE.keys()]).toEqual(Object.keys(TRIALS));
});

test.for(Object.entries(TRIALS))('%s works, also under faults', async ([, makeTrial], { skip }) => {
  const { server, client } = makeTrial();
  if (typeof server === 'string' && !stores[server]) return skip(`${server} isn't installed`);
  class Api extends library.Service {
    override start = async () => void (await (server as () => unknown)());
  }
  class App extends library.Service {
    ask = client();
  }
  const peer = typeof server === 'string' ? { [server]: stores[server]! } : { api: Api };
  const system: any = {
    processes: { app: App, ...peer },
    calls: { app: { ask: [undefined] } },
    faults: ['lose', 'delay', 'crash'],
    mayCrash: Object.keys(peer),
    mayReject: () => true,
    invariant: (_: unknown, history: any[]) =>
      history.every(({ result = 'tea' }) => result === 'tea'),
    sometimes: {
      'it gets tea': (_: unknown, history: any[]) => history.some(({ result }) => result),
    },
  };
  await library.fuzz(system, { budget: 30, maxFaultMs: 5_000 });
  expect(log.mock.lastCall?.[0]).not.toMatch(
    /went differently|is new each time|answered all|no request to/,
  );
});

test.runIf(findPrograms()).each([{}, { prepare: false }, { ssl: 'require' }])(
  'postgres.js with %j has transactions, pipelines and errors',
  async (options) => {
    let results: unknown;
    class App extends library.Service {
      async ask() {
        const postgres = load('postgres');
        const sql = (postgres.default ?? postgres)('postgres://ada:dummy@db/shop', {
          ...options,
          max: 1,
        });
        const add = (name: string, on = sql) =>
          on`insert into drinks values (${name}) returning name`;
        const codeOf = (query: Promise<unknown>) => query.catch(({ code }) => code);
        results = [
          (await Promise.all([add('tea'), add('mate')])).flat(),
          await codeOf(
            sql.begin((within: any) =>
              add('cola', within).then(() => within`select 1 / ${0}::int`),
            ),
          ),
          // This one fails while it's being prepared.
          await codeOf(sql`select 'tea'::int, ${1}::int`),
          [...(await sql`select name from drinks where name <> ${'milk'}`)],
        ];
      }
    }
    const calls = { app: { ask: [undefined] } };
    await library.fuzz(
      { processes: { app: App, db: stores.db! }, calls, invariant: () => true },
      { runs: 1, storms: 0 },
    );
    const rows = [{ name: 'tea' }, { name: 'mate' }];
    expect(results).toEqual([rows, '22012', '22P02', rows]);
  },
);

describe('the manual', () => {
  const [, , billing = '', shop = '', example = ''] = blocksOf('docs/library/README.md');

  test('shows what its first example prints, before and after the fix', () => {
    project.write({ 'billing.js': billing, 'shop.js': shop, 'billing.test.js': example });
    const failed = runVitest(project, 'billing.test.js');
    expectShown('docs/library/README.md', 'charged-twice', counterexampleIn(failed));
    const [, withKey = ''] = /`(const headers = .*?)`/.exec(pageOf('README.md')) ?? [];
    project.write({ 'shop.js': shop.replace('const headers = {};', withKey) });
    const passed = runVitest(project, 'billing.test.js');
    const [summary = passed] = /^fuzz passed.*?(?=\s+✓)/ms.exec(passed) ?? [];
    expectShown('docs/library/README.md', 'charged-once', summary);
  });

  test.runIf(hasRedis())(
    'shows what its job queue prints, which passes with the other persistence',
    () => {
      const [queue = ''] = blocksOf('docs/library/redis.md');
      project.write({ 'mail.test.js': queue });
      const failed = runVitest(project, 'mail.test.js');
      expectShown('docs/library/redis.md', 'lost-job', counterexampleIn(failed));
      project.write({
        'mail.test.js': queue.replace('redis()', "redis({ persistence: 'aof-always' })"),
      });
      expect(runVitest(project, 'mail.test.js')).toMatch(/Tests +1 passed/);
    },
  );
});
