/** What a process can't do to real sockets. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { failureText } from '../failure-of.ts';
import { fuzz, Service } from '../index.ts';

function inProcess(work: () => unknown) {
  class App extends Service {
    work() {
      work();
    }
  }
  const calls = { a: { work: [undefined] } };
  return fuzz({ processes: { a: App }, calls, invariant: () => true }, { runs: 1, storms: 0 });
}

test.each(['write', 'end'] as const)(
  '%s() sends nothing on a connection that was open before',
  async (method) => {
    const server = createServer().listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const client = connect((server.address() as AddressInfo).port, '127.0.0.1');
    const [[peer]] = await Promise.all([once(server, 'connection'), once(client, 'connect')]);
    client.write('before');
    expect(await failureText(inProcess(() => client[method]('delete')))).toContain('already open');
    expect(await text(peer as Socket)).toBe('before');
  },
);

test('a process sends no datagram', async () => {
  const socket = createSocket('udp4').bind(0, '127.0.0.1');
  onTestFinished(() => void socket.close());
  await once(socket, 'listening');
  const send = (word: string) => socket.send(word, socket.address().port, '127.0.0.1');
  const first = once(socket, 'message');
  expect(await failureText(inProcess(() => send('within')))).toContain('a real network');
  send('after');
  expect(`${(await first)[0]}`).toBe('after');
});

test('listen() leads to serve(), and opens no port', async () => {
  const server = createServer();
  expect(await failureText(inProcess(() => server.listen(0, '127.0.0.1')))).toContain(
    'Call serve(app)',
  );
  expect(server.address()).toBeNull();
});

test('a process may write to stdout and stderr', async () => {
  await inProcess(() => [process.stdout.write(''), process.stderr.write('')]);
});
