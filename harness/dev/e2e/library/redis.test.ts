/* oxlint-disable typescript/no-explicit-any -- The kata doesn't install ioredis, so it doesn't have its types. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, watch, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { remove } from '../../../base/platform/files.js';
import { failureOf, failureText } from '../../../library/failure-of.ts';
import type * as Library from '../../../library/index.ts';
import { NAME, projectWithScripts } from './packed-library.ts';
import type { Folder } from '../setup/small-kata.ts';
import { hasRedis } from '../../verify/installed.ts';

type RedisClass = Awaited<ReturnType<typeof Library.redis>>;
/** Gets a function that opens a connection with ioredis. */
type Work = (connect: () => any) => Promise<unknown>;

let project: Folder;
let library: typeof Library;
let IoRedis: any;
let Redis: RedisClass;
const SERVER = process.env['REDIS_SERVER'] || 'redis-server';
const ONCE = { runs: 1, storms: 0, durationMs: 700_000 };
const ignore = () => {};
const sleep = (virtualMs: number) => new Promise((resolve) => setTimeout(resolve, virtualMs));

function systemOf(work: Work, options = {}, redis = Redis): any {
  class App extends library.Service {
    work = () => work(() => new IoRedis(options).on('error', ignore));
  }
  return {
    processes: { app: App, redis },
    calls: { app: { work: [undefined] } },
    invariant: () => true,
  };
}

/** What the work returns in a run without faults. */
async function resultOf(work: Work, options = {}): Promise<any> {
  let result: unknown;
  await library.fuzz(
    systemOf(async (connect) => void (result = await work(connect)), options),
    ONCE,
  );
  return result;
}

/** The reply to each line, or its error. A line is a command whose words have no spaces. */
const script =
  (lines: string): Work =>
  async (connect) => {
    const redis = connect();
    const replies = [];
    for (const line of lines.trim().split(/\s*[;\n]\s*/))
      replies.push([
        line,
        await redis
          .call(...line.split(' '))
          .catch(({ message }: Error) => message.replace(/ script: .*/, '')),
      ]);
    // On the plain server, real time passes between two commands.
    return replies.map(([line, reply]) => [
      line,
      /^(TTL|EXEC)/.test(line)
        ? `${reply}`.replace(/\d{3,}/, (n) => `${Math.ceil(+n / 500)}`)
        : reply,
    ]);
  };

/** The reply to each Lua script, or its whole error. */
const evaluate =
  (...sources: string[]): Work =>
  (connect) => {
    const redis = connect();
    return Promise.all(sources.map((lua) => redis.eval(lua, 0).catch(String)));
  };

/** The reply to a command that blocks while another client sends these lines. */
const blockedDuring =
  (command: string, lines: string): Work =>
  async (connect) => {
    const redis = connect();
    await redis.ping();
    // The server has this command before the other client has connected.
    const reply = redis.call(...command.split(' ')).catch(String);
    return [await script(lines)(connect), await reply];
  };

const makeNames = (length: number) => Array.from({ length }, (_, nth) => `item:${nth}`);

/** Follows a cursor to its end, and returns the pages. */
async function readPages(
  scan: (cursor: number) => Promise<[string, string[]]>,
): Promise<string[][]> {
  const pages = [];
  let cursor = 0;
  do {
    const [next, page] = await scan(cursor);
    pages.push(page);
    cursor = Number(next);
  } while (cursor !== 0);
  return pages;
}

/** Works whose results don't depend on time or chance, so the simulation has to give those of a plain redis-server. */
const ALIKE: Record<string, Work> = {
  'strings, hashes, lists and errors':
    script(`SET a thé; GET a; INCR a; HSET h z 1 a 2; HGETALL h; RPUSH l x y
    LRANGE l 0 -1; GET l; NOSUCH; GET; SELECT 3; GET a; SADD s 3 1 2; SMEMBERS s; SMEMBERS none; SPOP none; KEYS nothing*`),
  deadlines:
    script(`SET a 1 EX 1000 NX; TTL a; SET a 2 KEEPTTL; TTL a; RENAME a b; TTL b; EXPIRE b 500 GT; EXPIRE b 500 LT; TTL b
    PERSIST b; TTL b; TTL none; SETEX c 2000 x; GETEX c EX 3000; TTL c; SET c y; TTL c; EXPIRE c -1; EXISTS c
    SET d 1 EX 0; SET d 1 EX soon; EXPIRE d; SETEX d 0 x; SET d 1 EXAT 9000000000; EXPIRETIME d; PEXPIREAT d 5; GET d`),
  streams:
    script(`XADD s 5-1 a 1; XADD s MAXLEN ~ 9 6-1 b 2; XGROUP CREATE s g 0; XREADGROUP GROUP g ada COUNT 1 BLOCK 5 STREAMS s >
    XAUTOCLAIM s g bob 100000 0; XAUTOCLAIM s g bob 0 0; XPENDING s g; XCLAIM s g ada 100000 5-1; XCLAIM s g ada 0 5-1 JUSTID
    XACK s g 5-1; XREAD BLOCK 5 STREAMS s $; XREAD STREAMS s 5-1; XREADGROUP GROUP none ada STREAMS s >; XADD s 9000000000000-0 c 3; XADD s * d 4`),
  'commands that block': script(
    'RPUSH l x; BLPOP none l 1; BLPOP l 0.01; BLPOP l -1; BZPOPMIN z 0.01; SET a 1; BLPOP a 1; BLMPOP 0.01 1 l LEFT',
  ),
  ...Object.fromEntries(
    Object.entries({
      'BLPOP other k 0': 'RPUSH k tea',
      'BLMPOP 0 2 other k LEFT': 'RPUSH k tea',
      'BLMOVE k full LEFT LEFT 0': 'RPUSH k tea',
      'BZPOPMIN k 0': 'ZADD k 1 tea',
      'XREAD BLOCK 0 STREAMS other k $ $': 'XADD k 1-1 a 1',
    }).map(([command, filling]) => [
      `${command}, whose key briefly has another type`,
      blockedDuring(command, `RPUSH full x; SET k x; DEL k; ${filling}`),
    ]),
  ),
  'a blocked move to a key of another type': blockedDuring(
    'BLMOVE k to LEFT LEFT 0',
    'SET to x; RPUSH k tea; LLEN k',
  ),
  'a command that may block for a year': blockedDuring('BLPOP k 31536000', 'RPUSH k tea'),
  'a claim of a deleted entry':
    script(`XADD s 1-1 a 1; XGROUP CREATE s g 0; XREADGROUP GROUP g ada STREAMS s >
    XDEL s 1-1; XCLAIM s g bob 600000 1-1; XPENDING s g`),
  async 'a name in HELLO'(connect) {
    const redis = connect();
    await redis.hello(redis.options.protocol, 'AUTH', 'default', 'any', 'SETNAME', 'auth');
    return redis.client('GETNAME');
  },
  'arguments of a script that are neither strings nor numbers': evaluate(
    "return redis.call('SET', 'a', 1, ARGV[1])",
    "return redis.pcall('SET', 'a', 1, nil, 'NX')",
    "return redis.call('EXPIRE', 'a', 5, nil)",
    "return redis.call('XADD', 'a', '*', 'b', 1, nil)",
    "return redis.call('SPOP', 'a', false)",
    "return redis.call('TIME', nil)",
    'return redis.call()',
    "return redis.call('EXISTS', 'a')",
  ),
  "the line of a script's error": evaluate(
    "redis.call('SET', 'a', 'x')\n\nlocal n = redis.call('INCR', 'a')\nreturn n",
    "\nreturn redis.call('EXPIRE', 'a',\nredis.call('GET', 'a'))",
    "#!lua\nlocal call = redis.call\nlocal function add()\ncall('INCR', 'a')\nend\nadd()",
    "\nreturn { pcall(redis.call, 'INCR', 'a') }",
  ),
  transactions: script(
    'MULTI; SET a 1 EX 1000; TTL a; BLPOP l 0; EXEC; MULTI; INCR a; DISCARD; GET a; EXEC',
  ),
  'malformed deadlines':
    script(`SET a 1 EX 60.00; SET a 1 EX 060; SET a 1 PX 1e5; SET a 1 EX +5; SET a 1 EX 0x10
    SET a 1 EX 5 PX 5000; SET a 1 EX 5 KEEPTTL; SET a 1 EX 5 EX; SETEX a 1.0 x; SETEX a 9223372036854775807 x; EXISTS a
    SET a 1 EX x EX 1000; TTL a; GETEX a EX 5 PXAT 5; GETEX a EX 5 PERSIST; EXPIRE a 5.0; EXPIRE a 5 NX XX; TTL a b
    EXPIRE a 9223372036854775807; PEXPIRE a 99999999999999999999; PEXPIREAT a 9223372036854775807; GET a; TIME now`),
  'the deadlines of newer servers':
    script(`MSETEX 2 a 1 EX 5 NX EX 1000; TTL a; GET EX; MSETEX 1 a 1 EX 5 PX 5; MSETEX x a 1
    INCREX n EX 1000; INCREX n BYFLOAT 1.5 EX 2000 ENX; TTL n; INCREX n EX 1.0; SET b EX; SET b 2 IFEQ EX EX 1000; TTL b
    EVAL return(server.call('set','c',1,'ex',1000)) 0; TTL c; DELEX a; DELIFEQ b 2`),
  'malformed commands for streams and sets':
    script(`XADD s 1-1 a 1; XGROUP CREATE s g 0; XREADGROUP COUNT 1 GROUP g block STREAMS s >
    XREAD BLOCK 1.5 STREAMS s 0; XREADGROUP GROUP g a BLOCK -1 STREAMS s >; XREAD BLOCK 0 BLOCK 1 STREAMS s $; XADD s NOSUCH * a 1
    XPENDING s g IDLE x - + 1; XPENDING s g - + 1.0; XCLAIM s g a 0 1-1 IDLE x; XCLAIM s g a 0 1-1 IDLE; XCLAIM s g a 0.0 1-1
    XCLAIM s none a 0 1-1; XAUTOCLAIM s g a 0 0 COUNT 0; XAUTOCLAIM s g a 0 0 NOSUCH; XAUTOCLAIM s g a 0 x
    SADD t a; SPOP t 1.0; SPOP t 1 2; SRANDMEMBER t 01; SRANDMEMBER s; BLPOP t`),
  'the streams of newer servers':
    script(`XADD s 1-1 a 1; XGROUP CREATE s g 0; XREADGROUP GROUP g ada CLAIM 600000 STREAMS s >
    XREADGROUP GROUP g bob CLAIM 600000 STREAMS s >; XREADGROUP GROUP g bob CLAIM 1.0 STREAMS s >; XNACK s g FAIL IDS 1 1-1
    XPENDING s g IDLE 600000 - + 1; XAUTOCLAIM s g bob 600000 0`),
  'malformed transactions':
    script(`MULTI; SET a 1; WATCH a; TTL a; EXEC; MULTI; MULTI; INCR a; EXEC; MULTI; INCR a; EXPIRE a; EXEC
    MULTI; NOSUCH; EXEC; MULTI; EVAL x; EXEC; MULTI; XGROUP NOSUCH; DISCARD; MULTI x; MULTI; DISCARD x; EXEC; MULTI; INCR a; EXEC x; GET a`),
  'a watch that outlasts blocking commands':
    script(`SELECT 2; SELECT 99; ZADD z 1.5 x; WATCH a; BZPOPMIN z 1; BLPOP l 0.01; WAIT 0 1
    SET a 1; MULTI; SET a 2; EXEC; GET a`),
  'malformed and small scans':
    script(`SELECT 1; SCAN 0; SCAN; SCAN x; SCAN 0 COUNT 0; SCAN 0 COUNT 1.0; SCAN 0 MATCH; SCAN 0 TYPE nosuch
    HSET h z 1 a 2; HSCAN h 0 COUNT 1; HSCAN h 0 NOVALUES; HSCAN h 0 TYPE hash; SSCAN h 0; SSCAN none 0 COUNT; ZADD z 2 a 1.5 b
    ZSCAN z 0 COUNT 1; ZSCAN z 0 NOSCORES; SADD s 1 2 3; SSCAN s 0 COUNT 1; SCAN 0 TYPE zset COUNT 1000`),
  async 'scans of large collections'(connect) {
    const redis = connect();
    const names = makeNames(600);
    await redis.hset(
      'h',
      names.flatMap((name, nth) => [name, nth]),
    );
    await redis.hset(
      'long',
      makeNames(300).flatMap((name) => [name, name.repeat(10)]),
    );
    await redis.zadd(
      'z',
      names.flatMap((name, nth) => [nth, name]),
    );
    await redis.sadd('s', names);
    const results = [];
    for (const line of [
      'HSCAN h',
      'HSCAN long',
      'ZSCAN z',
      'SSCAN s',
      'HSCAN h NOVALUES',
      'ZSCAN z NOSCORES',
    ]) {
      const [name, key, ...options] = line.split(' ');
      const scan = (cursor: number) =>
        redis.call(name, key, cursor, ...options, 'MATCH', '*7', 'COUNT', 50);
      const pages = await readPages(scan).catch(({ message }) => [[message]]);
      results.push([line, pages.length > 1, new Set(pages.flat())]);
    }
    return results;
  },
  async 'the cursor of XAUTOCLAIM'(connect) {
    const redis = connect();
    for (let id = 1; id <= 12; id++) await redis.xadd('s', id, 'a', 1);
    await redis.xgroup('CREATE', 's', 'g', 0);
    await redis.xreadgroup('GROUP', 'g', 'ada', 'STREAMS', 's', '>');
    return redis.xautoclaim('s', 'g', 'bob', 600_000, 0, 'COUNT', 1);
  },
  async 'a watched key that changes'(connect) {
    const [a, b] = [connect(), connect()];
    await a.watch('stock');
    await b.set('stock', 1);
    return [await a.multi().set('stock', 2).exec(), await a.multi().set('stock', 3).exec()];
  },
  async scripts(connect) {
    const redis = connect();
    const lua =
      "redis.call('set', KEYS[1], ARGV[1], 'ex', 1000) return { #ARGV, redis.call('ttl', KEYS[1]), redis.pcall('expire', 'a', 'x').err }";
    const sha = await redis.script('load', lua);
    const failure = (promise: Promise<unknown>) => promise.catch(({ message }) => message);
    return [
      await redis.evalsha(sha, 1, 'a', 'b'),
      await redis.script('exists', sha, 'ab'),
      await failure(redis.evalsha('0'.repeat(40), 0)),
      await failure(redis.eval('\nreturn nosuch', 0)),
      await failure(redis.eval('return (', 0)),
      await redis.eval('#!lua flags=no-writes\nreturn ARGV', 0, 'x'),
    ];
  },
  async 'publish and subscribe'(connect) {
    const [listener, speaker] = [connect(), connect()];
    const heard: unknown[] = [];
    for (const event of ['message', 'pmessage'])
      listener.on(event, (...words: unknown[]) => heard.push(words));
    await Promise.all([listener.subscribe('a', 'b'), listener.psubscribe('b*')]);
    const counts = [
      await speaker.publish('b', 'tea'),
      await speaker.eval("return redis.call('publish', 'a', 'cake')", 0),
    ];
    await listener.unsubscribe();
    return [counts, heard, await speaker.publish('a', 'late')];
  },
};

describe.runIf(hasRedis())('the built library, if Redis is installed', () => {
  const log = vi.spyOn(console, 'log').mockImplementation(ignore);
  let plain: ReturnType<typeof spawn>;

  beforeAll(async () => {
    project = await projectWithScripts();
    const load = createRequire(join(project.root, 'package.json'));
    library = load(NAME);
    IoRedis = load('ioredis');
    Redis = await library.redis({ seed: [['SET', 'seeded', 5, 'EX', 600]] });
    plain = spawn(SERVER, ['--port', '0', '--unixsocket', 'plain', '--save', ''], {
      cwd: project.root,
    });
    for await (const line of plain.stdout!.iterator({ destroyOnReturn: false }))
      if (/ready to accept/i.test(`${line}`)) break;
  });
  afterAll(async () => {
    plain.kill('SIGKILL');
    await Redis.stop();
    remove(project.root);
  });

  describe.each([2, 3])('with version %i of the protocol', (protocol) => {
    test.each(Object.entries(ALIKE))('as on a plain server: %s', async (_, work) => {
      const connect = () => {
        const client = new IoRedis({ path: join(project.root, 'plain'), protocol });
        onTestFinished(() => client.disconnect());
        return client;
      };
      await connect().flushall();
      expect(await resultOf(work, { protocol })).toEqual(await work(connect));
    });
  });

  test.each<[string, (redis: any, cursor: number) => Promise<any>]>([
    ['by itself', (redis, cursor) => redis.scan(cursor)],
    ['within MULTI', async (redis, cursor) => (await redis.multi().scan(cursor).exec())[0][1]],
    ['in a script', (redis, cursor) => redis.eval("return redis.call('scan', ARGV[1])", 0, cursor)],
  ])('SCAN %s misses no key although each page is deleted', async (_, scan) => {
    const pages: string[][] = await resultOf(async (connect) => {
      const redis = connect();
      await redis.mset(makeNames(34).flatMap((name) => [name, 1]));
      return readPages(async (cursor) => {
        const reply = await scan(redis, cursor);
        await redis.del(reply[1]);
        return reply;
      });
    });
    expect(pages.map(({ length }) => length)).toEqual([10, 10, 10, 5]);
    expect(new Set(pages.flat())).toEqual(new Set([...makeNames(34), 'seeded']));
  });

  test.each([
    ['MATCH', 'job*'],
    ['TYPE', 'list'],
  ])('%s filters each page, so pages may be empty', async (option, value) => {
    const pages: string[][] = await resultOf(async (connect) => {
      const redis = connect();
      await redis.mset(makeNames(28).flatMap((name) => [name, 1]));
      await redis.rpush('jobs', 1);
      return readPages((cursor) => redis.scan(cursor, option, value));
    });
    expect(pages.toSorted()).toEqual([[], [], ['jobs']]);
  });

  test.each([
    [{}, [601, 601, 1_200]],
    [{ pagesScans: true }, [10, 10, 20]],
  ])('a kept run with %j gets first pages of the lengths %j', async (features, lengths) => {
    let replies: [string, string[]][] = [];
    const work: Work = async (connect) => {
      const redis = connect();
      const pairs = makeNames(600).flatMap((name) => [name, 1]);
      await redis.mset(pairs);
      replies = [await redis.scan(0), await redis.eval("return redis.call('scan', 0)", 0)];
      await redis.hset('h', pairs);
      replies.push(await redis.hscan('h', 0));
    };
    const calls = [{ id: 'app', method: 'work', atMs: 0 }];
    const replay = { seed: 1, isStorm: false, durationMs: 5_000, calls, faults: [], ...features };
    await library.fuzz(systemOf(work), { replay });
    expect(replies.map(([, page]) => page.length)).toEqual(lengths);
  });

  test('an unknown command that sets a deadline is refused by name', async () => {
    // Under another name, EXPIRE stands for a command of a future release.
    const renaming = join(project.root, 'future-redis');
    writeFileSync(renaming, `#!/bin/sh\nexec '${SERVER}' "$@" --rename-command EXPIRE LAPSE\n`, {
      mode: 0o755,
    });
    vi.stubEnv('REDIS_SERVER', renaming);
    onTestFinished(() => void vi.unstubAllEnvs());
    const future = await library.redis({ seed: [['SET', 'a', 1]] });
    onTestFinished(future.stop);
    const send = (lines: string) =>
      failureText(library.fuzz(systemOf(script(lines), {}, future), ONCE));
    expect(await send('LAPSE a 600')).toContain('A client sent LAPSE, which fuzz refuses');
    expect(await send('MULTI; GET a; LAPSE a 600; EXEC')).toContain('A client sent LAPSE, which');
    expect(await send("EVAL redis.pcall('lapse','a',600) 0")).toContain('A script called LAPSE');
    const seed = [
      ['SET', 'a', 1],
      ['LAPSE', 'a', 600],
    ];
    expect(await failureText(library.redis({ seed }))).toContain("can't have LAPSE");
  });

  test("Redis 8's options for streams follow the virtual clock, or are refused", async ({
    skip,
  }) => {
    if (!`${await resultOf(script('COMMAND DOCS XADD'))}`.includes('IDMP')) skip();
    const [sentMs, id, claimed] = await resultOf(
      async (connect) => {
        const redis = connect();
        await redis.xgroup('CREATE', 's', 'g', '$', 'MKSTREAM');
        const added = [Date.now(), await redis.xadd('s', 'KEEPREF', '*', 'a', 1)];
        await redis.xreadgroup('GROUP', 'g', 'ada', 'STREAMS', 's', '>');
        return [
          ...added,
          await redis.xreadgroup(...'GROUP g bob BLOCK 0 CLAIM 60000 STREAMS s >'.split(' ')),
        ];
      },
      { protocol: 2 },
    );
    expect(id).toBe(`${sentMs + 10}-0`);
    expect(claimed).toEqual([['s', [[id, ['a', '1'], 60_000, 1]]]]);
    expect(await failureText(resultOf(script('XADD s IDMP p 1 * a 1')))).toContain(
      'A client sent XADD IDMP',
    );
  });

  test('keys expire in virtual time, also those of a script and of the seed', async () => {
    const result = await resultOf(async (connect) => {
      const redis = connect();
      await redis.ping();
      await Promise.all([
        redis.set('a', 1, 'PX', 5_000),
        redis.eval("redis.call('setex', 'b', 5, 1)", 0),
      ]);
      await sleep(4_980);
      const before = await Promise.all([redis.pttl('a'), redis.exists('a', 'b', 'seeded')]);
      const after = await redis.keys('*');
      await sleep(600_000);
      return [before, after, await redis.dbsize()];
    });
    expect(result).toEqual([[0, 3], ['seeded'], 0]);
  });

  test("TIME, and a stream's ids and idle times, follow the virtual clock", async () => {
    const [sentMs, time, id, pending, tooEarly, claimed] = await resultOf(async (connect) => {
      const redis = connect();
      await redis.xgroup('CREATE', 's', 'g', '$', 'MKSTREAM');
      const first = await Promise.all([Date.now(), redis.time(), redis.xadd('s', '*', 'a', 1)]);
      await redis.xreadgroup('GROUP', 'g', 'ada', 'STREAMS', 's', '>');
      await sleep(29_980);
      const claim = (idleMs: number) => redis.xautoclaim('s', 'g', 'bob', idleMs, 0, 'JUSTID');
      return [
        ...first,
        ...(await Promise.all([
          redis.xpending('s', 'g', '-', '+', 9),
          claim(30_001),
          claim(30_000),
        ])),
      ];
    });
    expect([time[0] * 1_000 + time[1] / 1_000, id]).toEqual([sentMs + 10, `${sentMs + 10}-0`]);
    expect([pending, tooEarly[1], claimed[1]]).toEqual([[[id, 'ada', 30_000, 1]], [], [id]]);
  });

  test("a seed's deadlines and a stream's idle times follow a mocked date", async () => {
    const Seeded = await library.redis({ seed: [['SET', 'lock', 1, 'EX', 60]] });
    onTestFinished(Seeded.stop);
    onTestFinished(() => void vi.useRealTimers());
    let seen: unknown;
    const work: Work = async (connect) => {
      await script('XADD s * a 1; XGROUP CREATE s g 0; XREADGROUP GROUP g c STREAMS s >')(connect);
      await sleep(20_000);
      const redis = connect();
      const [[id, , idleMs]] = await redis.xpending('s', 'g', '-', '+', 1);
      const year = new Date(parseInt(id)).getUTCFullYear();
      seen = [year, Math.round(idleMs / 10_000), await redis.pexpiretime('lock')];
    };
    for (const year of [2040, 1999]) {
      vi.setSystemTime(`${year}-06-01`);
      await library.fuzz(systemOf(work, {}, Seeded), ONCE);
      expect(seen).toEqual([year, 2, Date.now() + 60_000]);
    }
    vi.setSystemTime(0);
    expect(await failureText(resultOf(work))).toContain("can't begin at 1970-01-01");
  });

  test('TIME tells apart the commands of one millisecond, even more than a thousand', async () => {
    const times: string[][] = await resultOf(async (connect) => {
      const redis = connect();
      await redis.ping();
      const burst = Array.from({ length: 1_010 }, (_, nth) =>
        nth < 5 ? redis.eval("return redis.call('TIME')", 0) : redis.time(),
      );
      return [...(await Promise.all(burst)), await redis.time()];
    });
    const timesUs = times.map(([seconds, micros]) => Number(seconds) * 1e6 + Number(micros));
    // The last command comes a round trip later, and shows that the burst hasn't moved the clock.
    expect(timesUs.map((us) => us - timesUs[0]!)).toEqual([...Array(1_010).keys(), 20_000]);
  });

  test("a client that doesn't subscribe again after a refused reconnect is found within 50 runs", async () => {
    class Subscriber extends library.Service {
      isDeaf = false;
      #isSubscribed = false;
      #shouldSubscribe = true;
      override start(): void {
        const redis = new IoRedis({ autoResubscribe: false }).on('error', ignore);
        redis.on('ready', () => {
          this.#isSubscribed = this.#shouldSubscribe;
          if (this.#isSubscribed) redis.subscribe('news').catch(ignore);
          else this.isDeaf = true;
        });
        // The bug: a connection that was refused closes, too, and it had no subscription.
        redis.once('ready', () =>
          redis.on('close', () => {
            this.#shouldSubscribe = this.#isSubscribed;
            this.#isSubscribed = false;
          }),
        );
      }
    }
    // Its messages make more than 50 single faults, whose crashes are all too short for a refusal.
    class Publisher extends library.Service {
      override async start(): Promise<void> {
        const redis = new IoRedis().on('error', ignore);
        for (const name of makeNames(60)) await redis.publish('news', name).catch(ignore);
      }
    }
    const system: any = {
      processes: { subscriber: Subscriber, publisher: Publisher, redis: Redis },
      faults: ['crash'],
      mayCrash: ['redis'],
      invariant: ({ subscriber }: any) => !subscriber.isDeaf,
    };
    expect(await failureText(library.fuzz(system, { budget: 50 }))).toMatch(
      /invariant failed.*redis crashes.*subscriber redis #\d+: connection refused/,
    );
  });

  test('blocked commands are served in order, and time out in virtual time', async () => {
    const result = await resultOf(async (connect) => {
      const [a, b, c, producer] = [connect(), connect(), connect(), connect()];
      await Promise.all([a, b, c, producer].map((each) => each.ping()));
      const began = Date.now();
      const timed = (reply: Promise<unknown>) => reply.then((value) => [value, Date.now() - began]);
      const waits = [
        b.blpop('l', 60),
        a.blpop('l', 60),
        c.xread('BLOCK', 0, 'STREAMS', 's', '$'),
      ].map(timed);
      await sleep(1_000);
      await producer.multi().rpush('l', 'tea').xadd('s', '1-1', 'a', 'b').exec();
      return Promise.all(waits);
    });
    expect(result).toEqual([
      [['l', 'tea'], 1_020],
      [null, 60_020],
      [[['s', [['1-1', ['a', 'b']]]]], 1_020],
    ]);
  });

  test.each([
    ['rdb', 10_000, ['seed']],
    ['rdb', 400_000, ['old', 'seed']],
    ['aof', 10_000, ['old', 'seed']],
    ['aof-always', 10_000, ['new', 'old', 'seed']],
    ['none', 10_000, []],
  ] as const)(
    'with %s, a crash after %i ms leaves %j, and no script',
    async (persistence, atMs, keys) => {
      const redis = await library.redis({ persistence, seed: [['SET', 'seed', 1]] });
      onTestFinished(redis.stop);
      let result: unknown;
      const work: Work = async (connect) => {
        const client = connect();
        const sha = await client.script('load', "for i = 1, 100 do redis.call('incr', 'old') end");
        await client.evalsha(sha, 0);
        await sleep(atMs + 100 - performance.now());
        await client.set('new', 1);
        await sleep(5_000);
        result = [await client.keys('*'), await client.script('exists', sha)];
      };
      const calls = [{ id: 'app', method: 'work', atMs: 0 }];
      const faults = [{ kind: 'crash', process: 'redis', atMs: atMs + 500, downMs: 100 }];
      const replay = { seed: 1, isStorm: false, durationMs: 500_000, calls, faults };
      await library.fuzz({ ...systemOf(work, {}, redis), faults: ['crash'] }, { replay });
      expect(result).toEqual([keys, [0]]);
    },
  );

  test('two servers give the same random members, order and counterexample', async () => {
    const work: Work = async (connect) => {
      const redis = connect();
      await redis.sadd('s', ...'abcdefghijklmnop');
      const picked = [
        await redis.spop('s'),
        await redis.spop('s', 2),
        await redis.srandmember('s', -3),
      ];
      const rest = [
        await redis.smembers('s'),
        await redis.scan(0),
        await redis.eval('return math.random(1e6)', 0),
      ];
      const listener = connect().on('pmessage', (pattern: string) => rest.push(pattern));
      await listener.psubscribe('*', 'a*', '*b', 'a?', '?b');
      await listener.subscribe(...'abcdefgh');
      rest.push(
        await redis.publish('ab', 1),
        await redis.pubsub('CHANNELS'),
        await redis.sort('s', 'BY', 'nosort'),
      );
      await listener.unsubscribe();
      await redis.set('result', JSON.stringify([picked, rest]));
    };
    const other = await library.redis({ seed: [['SET', 'seeded', 5, 'EX', 600]] });
    onTestFinished(other.stop);
    const invariant = ({ redis }: any) => redis.call('GET', 'result') ?? true;
    const [first, second] = await Promise.all(
      [Redis, other].map((redis) =>
        failureOf(library.fuzz({ ...systemOf(work, {}, redis), invariant })),
      ),
    );
    expect(first?.message).toMatch(/SPOP s 2 #\d+ ⇒ \[\w, \w\]/);
    expect(second?.message).toBe(first?.message);
  });

  test.each<[string, (redis: any) => unknown]>([
    ['A client sent RANDOMKEY, which fuzz refuses', (redis) => redis.randomkey()],
    [
      'A script called HRANDFIELD',
      (redis) => redis.eval("return redis.pcall('hrandfield', 'h')", 0),
    ],
    ['A client sent EVAL, which', (redis) => redis.eval("_G.redis.call('setex', 'a', 600, 1)", 0)],
    ['A client sent CONFIG SET', (redis) => redis.config('SET', 'maxmemory', 1)],
    ['A client sent FCALL', (redis) => redis.multi().fcall('f', 0).exec()],
  ])('even if the client catches errors: %s', async (sentence, send) => {
    const work: Work = async (connect) => Promise.resolve(send(connect())).catch(ignore);
    expect(await failureText(resultOf(work))).toContain(sentence);
  });

  test('a pass warns if Redis only answers with errors', async () => {
    await resultOf((connect) => connect().lpush('seeded', 1).catch(ignore));
    expect(log.mock.lastCall?.[0]).toContain('redis answered its one request with error WRONGTYPE');
  });

  test.each<[string, () => Promise<unknown>]>([
    ['takes no address', () => library.redis('redis://localhost' as never)],
    ['persistence', () => library.redis({ persistence: 'yes' as never })],
    ['seed is a list of commands', () => library.redis({ seed: ['SET', 'a'] as never })],
    ['The seed of redis() failed: ERR', () => library.redis({ seed: [['SET', 'a']] })],
    [
      'call() failed',
      () =>
        library.fuzz({
          ...systemOf(async () => {}),
          invariant: ({ redis }: any) => redis.call('DEL', 'a'),
        }),
    ],
    [
      'b needs a call of redis() of its own',
      () => library.fuzz({ processes: { a: Redis, b: Redis }, invariant: () => true }),
    ],
  ])('bad input gets a sentence: %s', async (sentence, attempt) => {
    expect(await failureText(attempt())).toContain(sentence);
  });

  const program = (code: string) => [
    '--input-type=module',
    '-e',
    `import { redis } from '${NAME}'; ${code}`,
  ];

  test('without the program, it says how to get it', () => {
    const env = { ...process.env, REDIS_SERVER: join(project.root, 'missing') };
    const { stderr } = spawnSync(process.execPath, program('await redis()'), {
      cwd: project.root,
      env,
      encoding: 'utf8',
    });
    expect(stderr).toContain('apt install redis-server');
  });

  test.each(['SIGINT', 'SIGKILL'] as const)(
    'the server and its folder are gone after %s',
    async (signal) => {
      const temporary = join(project.root, signal);
      mkdirSync(temporary);
      const code = program("await redis(); console.log('ready'); process.stdin.resume();");
      const child = spawn(process.execPath, code, {
        cwd: project.root,
        env: { ...process.env, TMPDIR: temporary },
        detached: true,
      });
      await once(child.stdout, 'data');
      const [folder = ''] = readdirSync(temporary);
      const client = new IoRedis({
        path: join(temporary, folder, 'socket'),
        retryStrategy: null,
      }).on('error', ignore);
      await client.ping();
      const watcher = watch(temporary);
      onTestFinished(() => watcher.close());
      const gone = Promise.all([
        new Promise((resolve) => client.on('end', resolve)),
        once(watcher, 'change'),
      ]);
      // As Ctrl+C does, this signals the whole group.
      // oxlint-disable-next-line no-restricted-properties -- Windows has neither groups nor Redis.
      process.kill(-child.pid!, signal);
      await gone;
      expect(readdirSync(temporary)).toEqual([]);
    },
  );
});
