/** What a process can't do to the real world. dev/e2e/library/barrier.test.ts tries real clients. */
import { spawn, spawnSync } from 'node:child_process';
import { appendFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { createSocket } from 'node:dgram';
import { Resolver } from 'node:dns';
import { once } from 'node:events';
import http2 from 'node:http2';
import { connect, createServer } from 'node:net';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { failureText } from '../failure-of.ts';
import { fuzz, Service, allowRealConnection, modelCheck } from '../index.ts';
import { ensureCompiled } from '../../workspace/build/compiled.js';
import { makeTemporaryFolder } from '../../workspace/system/temporary-folder.ts';
import { runInProcess } from '../in-process.ts';

/** Scripts import the compiled library, which loads much faster than its sources. */
const LIBRARY = new URL('library/index.js', await ensureCompiled());

function runScript(script: string) {
  const args = ['--input-type=module', '-e', script];
  return spawnSync(process.execPath, args, { encoding: 'utf8' });
}

test('importing the library installs no hook, which would slow every promise down', () => {
  const { stdout } = runScript(`
    import hooks from 'node:async_hooks';
    import v8 from 'node:v8';
    import { mock } from 'node:test';
    const spies = [
      mock.method(Object.getPrototypeOf(hooks.createHook({})), 'enable'),
      ...Object.keys(v8.promiseHooks).map((name) => mock.method(v8.promiseHooks, name)),
    ];
    await import('${LIBRARY}');
    console.log(spies.flatMap((spy) => spy.mock.calls).length + ' hooks');`);
  expect(stdout).toBe('0 hooks\n');
});

test('a process sends no datagram', async () => {
  const socket = createSocket('udp4').bind(0, '127.0.0.1');
  onTestFinished(() => void socket.close());
  await once(socket, 'listening');
  const send = (word: string) => socket.send(word, socket.address().port, '127.0.0.1');
  const first = once(socket, 'message');
  expect(await failureText(runInProcess(() => send('within')))).toContain(
    "UDP, which isn't simulated",
  );
  send('after');
  expect(`${(await first)[0]}`).toBe('after');
});

test('listen() opens no real port', async () => {
  const realServers = () =>
    process.getActiveResourcesInfo().filter((kind) => kind === 'TCPServerWrap');
  const before = realServers();
  const server = createServer();
  await runInProcess(() => server.listen(0, '127.0.0.1'));
  expect(server.address()).toMatchObject({ port: 49_152 });
  expect(realServers()).toEqual(before);
});

/** It only knows a name server of this test's, so a broken guard would reach no other. */
const resolver = new Resolver();
beforeAll(async () => {
  const nameServer = createSocket('udp4').bind(0, '127.0.0.1');
  await once(nameServer, 'listening');
  resolver.setServers([`127.0.0.1:${nameServer.address().port}`]);
  return () => void nameServer.close();
});

const NODES_WEBSOCKET: [string, () => unknown] = [
  'Use the package ws',
  () => Reflect.construct(Reflect.get(globalThis, 'WebSocket'), ['ws://a.invalid']),
];

test.each<[string, () => unknown]>([
  ['the Unix socket /no such folder/socket', () => connect('/no such folder/socket')],
  ['the Unix socket /no such folder/socket', () => createServer().listen('/no such folder/socket')],
  ['dns.resolve4(), because only dns.lookup()', () => resolver.resolve4('a', () => {})],
  [
    "HTTP/2, which isn't simulated",
    () =>
      http2
        .connect('http://127.0.0.1:80', { createConnection: () => connect(80, 'a') })
        .on('error', () => {}),
  ],
  ...('WebSocket' in globalThis ? [NODES_WEBSOCKET] : []),
])('what is not simulated is refused by name: %s', async (sentence, work) => {
  const listening = () => void createServer().listen(80);
  expect(await failureText(runInProcess(() => [listening(), work()]))).toContain(sentence);
});

test('a refused write, program or thread changes no file', async () => {
  const folder = makeTemporaryFolder();
  const file = join(folder, 'audit.log');
  const script = `require('fs').writeFileSync(${JSON.stringify(file)}, '')`;
  for (const work of [
    () => appendFile(file, 'x'),
    () => spawn(process.execPath, ['-e', script]),
    () => new Worker(script, { eval: true }),
  ]) {
    const hasBegun = vi.fn();
    expect(await failureText(runInProcess(() => hasBegun(work())))).toContain(
      'outside the simulation',
    );
    expect(hasBegun).not.toHaveBeenCalled();
  }
  expect(await readdir(folder)).toEqual([]);
});

test.for([fuzz, modelCheck])(
  "the code behind an await isn't ordinary code after $name",
  async (check) => {
    const resumes: (() => void)[] = [];
    const years = new Set<number>();
    const goesOn = vi.fn();
    class App extends Service {
      override start() {
        this.note('waits');
        void new Promise<void>((resolve) => resumes.push(resolve)).then(() => {
          years.add(new Date().getUTCFullYear());
          setImmediate(goesOn);
          process.nextTick(goesOn);
          process.exit(1);
        });
      }
    }
    await failureText(check({ processes: { a: App }, eventually: () => false }));
    for (const resume of resumes) resume();
    for (let turn = 0; turn < 2; turn++) await new Promise(setImmediate);
    expect([...years]).toEqual([2024]);
    expect(goesOn).not.toHaveBeenCalled();
  },
);

test.for([
  ['a loop', 'void (async () => { while (!isDue) await sleep(1); send(); })()'],
  [
    'an await from before the first test',
    'void (async () => { await new Promise((wake) => { const timer = setInterval(() => isDue && wake(clearInterval(timer)), 1); }); send(); })()',
  ],
  ["a listener for Node's end", "process.once('beforeExit', send)"],
])("%s can't send after the test, and a plain script then ends with an error", ([, client]) => {
  const script = `
    const { fuzz, Service } = await import('${LIBRARY}');
    const { connect, createServer } = await import('node:net');
    const { setTimeout: sleep } = await import('node:timers/promises');
    const server = createServer((socket) => socket.unref().on('data', () => process.exit(7))).listen(0, '127.0.0.1').unref();
    let isDue = false;
    const send = () => connect(server.address().port, '127.0.0.1').end('secret');
    ${client};
    class App extends Service { start() { setTimeout(() => {}); } }
    await fuzz({ processes: { App }, invariant: () => true }, { runs: 1 });
    isDue = true;`;
  const { status, stderr } = runScript(script);
  expect([status, stderr]).toEqual([1, expect.stringContaining('allowRealConnection')]);
});

test('allowRealConnection takes no URL', () => {
  expect(() => allowRealConnection('redis://localhost:6379')).toThrow("such as 'localhost:6379'");
});
