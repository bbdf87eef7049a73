/* oxlint-disable typescript/no-explicit-any -- The kata doesn't install ioredis, so it doesn't have its types. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, watch } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { remove } from '../../base/platform/files.js';
import { failureOf, failureText } from '../../library/failure-of.ts';
import type * as Library from '../../library/index.ts';
import { NAME, projectWithScripts } from './packed-library.ts';
import type { Folder } from './small-kata.ts';
import { hasRedis } from '../verify/installed.ts';

type RedisClass = Awaited<ReturnType<typeof Library.redis>>;
/** Gets a function that opens a connection with ioredis. */
type Work = (connect: () => any) => Promise<unknown>;

let project: Folder;
let library: typeof Library;
let IoRedis: any;
let Redis: RedisClass;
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
  transactions: script(
    'MULTI; SET a 1 EX 1000; TTL a; BLPOP l 0; EXEC; MULTI; INCR a; DISCARD; GET a; EXEC',
  ),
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
    project = await projectWithScripts('ioredis@6.2.0');
    const load = createRequire(join(project.root, 'package.json'));
    library = load(NAME);
    IoRedis = load('ioredis');
    Redis = await library.redis({ seed: [['SET', 'seeded', 5, 'EX', 600]] });
    plain = spawn('redis-server', ['--port', '0', '--unixsocket', 'plain', '--save', ''], {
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
