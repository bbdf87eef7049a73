// Jest may run several test files and its own set-up in one thread. The barrier only concerns the files that simulate.
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { NAME } from './packed-library.ts';
import { Folder } from '../setup/small-kata.ts';

/** Each word takes a new connection to the server that the set-up has started. */
const SEND = `
  import { connect } from 'node:net';
  import { once } from 'node:events';
  const { env } = process;
  export const send = (word) =>
    once(connect(env.PORT, '127.0.0.1').end(word).resume(), 'close').catch(() => {});`;

const SET_UP = `
  import { createServer } from 'node:net';
  import { once } from 'node:events';
  import { send } from './send.js';
  export default async () => {
    globalThis.heard = new Set();
    const server = createServer((socket) => socket.unref().on('data', (word) => heard.add(String(word))));
    await once(server.listen(0, '127.0.0.1').unref(), 'listening');
    process.env.PORT = server.address().port;
    const beat = () => setTimeout(() => send('runner').then(beat), 1).unref();
    beat();
  };`;

/** It waits until the leftover timers of all files have had another turn. */
const TEAR_DOWN = `
  import { Socket } from 'node:net';
  import { send } from './send.js';
  export default async () => {
    await new Promise((resolve) => (Socket.onFlush = resolve));
    for (const word of ['earlier', 'loop', 'runner']) heard.delete(word);
    do await send('tear-down');
    while (!['earlier', 'loop', 'runner'].every((word) => heard.has(word)));
    console.log('heard:', [...heard].sort().join(), '.');
  };`;

const EARLIER = `
  import { setTimeout as sleep } from 'node:timers/promises';
  import { send } from './send.js';
  test('leaves clients running', () => {
    setInterval(() => send('earlier'), 5);
    void (async () => { for (;;) await sleep(1, await send('loop')); })();
  });`;

/** Its module's batch is only due in the tear-down. */
const SIMULATED = `
  import { fuzz, Service } from '${NAME}';
  import { Socket } from 'node:net';
  import { send } from './send.js';
  const batch = [];
  setInterval(() => Socket.onFlush?.(void batch.splice(0).map(send)), 1);
  class App extends Service { add() { batch.push('secret'); } }
  test('simulates', async () => {
    await fuzz({ processes: { App }, calls: { App: { add: [1] } }, invariant: () => true }, { budget: 20 });
    await send('own');
  });`;

const LATER = `
  import { send } from './send.js';
  test('sends from a timer', () => new Promise((resolve) => setTimeout(() => resolve(send('later')))));`;

/** Declares the tests, which get a folder of their own in a project that has installed Jest. */
export function testBarrierUnderJest(getProject: () => Folder): void {
  let project: Folder;
  beforeAll(() => {
    project = new Folder(join(getProject().root, 'barrier')).write({
      'package.json': '{ "type": "module" }',
      'send.js': SEND,
      'set-up.js': SET_UP,
      'tear-down.js': TEAR_DOWN,
      '1.test.js': EARLIER,
      '2.test.js': SIMULATED,
      '3.test.js': LATER,
      '4.test.js': SIMULATED,
      'order.cjs': `module.exports = class extends require('@jest/test-sequencer').default {
      sort = (files) => files.toSorted((a, b) => a.path.localeCompare(b.path));
    };`,
      'jest.config.json': JSON.stringify({
        transform: {},
        testTimeout: 120_000,
        testSequencer: './order.cjs',
        globalSetup: './set-up.js',
        globalTeardown: './tear-down.js',
      }),
    });
  });

  test.for([
    ['in every file', [`--setupFiles=${NAME}`]],
    ['only where it is used', []],
  ] as const)("with the library %s, all traffic arrives but a process's", ([, options]) => {
    const jest = ['--experimental-vm-modules', '../node_modules/jest/bin/jest.js'];
    const args = [...jest, '--runInBand', '--forceExit', ...options];
    const printed = project.run(process.execPath, args, { NO_COLOR: '1' });
    expect(printed).toContain('Tests: 4 passed');
    expect(printed).toContain('heard: earlier,later,loop,own,runner,tear-down .');
    expect(printed).not.toContain('in the background');
  });
}
