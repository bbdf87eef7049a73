import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterAll, expect, test } from 'vitest';
import { GrpcError } from '../../etcd/grpc-error.ts';
import { type KeyValueService, Gateway } from './gateway.ts';
import { urlOf } from '../../../workspace/system/localhost.ts';
import { fetchUnpooled } from '../../../dev/e2e/fetch-unpooled.ts';

const gateway = await Gateway.open(0);
const values = new Map<string, string>();
const service: KeyValueService = {
  get: async (key, isQuick) => (isQuick ? 'from memory' : values.get(key)),
  put: async (key, value) => {
    if (key === 'doubtful') throw new GrpcError('timed out');
    values.set(key, value);
  },
  connect: (socket) => void socket.end('etcd'),
  close: () => {},
};
gateway.serve(service);
afterAll(() => gateway.close());

test('lets people wait who come before it leads anywhere', async () => {
  const early = await Gateway.open(0);
  const request = get(`${urlOf(early.port)}/sky`, { headers: { expect: '100-continue' } });
  const answered = once(request, 'response');
  await once(request, 'continue');
  early.serve({ ...service, get: async () => 'blue' });
  const [response] = (await answered) as [IncomingMessage];
  expect(await text(response)).toBe('blue\n');
  early.close();
});

/** What curl would print, after the status. */
async function asked(path: string, method = 'GET', body?: string | Uint8Array): Promise<string> {
  const init = { method, redirect: 'manual', ...(body !== undefined && { body }) } as const;
  const response = await fetchUnpooled(`${urlOf(gateway.port)}/${path}`, init);
  return `${response.status} ${await response.text()}`.trim();
}

test('writes, and reads it back', async () => {
  expect(await asked('sky', 'POST', 'light blue')).toBe('200 done');
  expect(await asked('sky')).toBe('200 light blue');
  expect(await asked('sea')).toBe("404 There's no sea.");
});

test('skips the log only if somebody asks for that', async () => {
  expect(await asked('sea?quick')).toBe('200 from memory');
});

test('never claims that a write is done if nobody knows', async () => {
  expect(await asked('doubtful', 'PUT', 'x')).toMatch(/^504 .* your write may be lost/);
});

test('leads clients of etcd to etcd, because they speak HTTP/2', async () => {
  const socket = connect(gateway.port, '127.0.0.1').end('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
  expect(await text(socket)).toBe('etcd');
});

test.each([
  ['a wrong method', ['sky', 'DELETE'], '405'],
  ['no key', ['', 'PUT', 'x'], '400'],
  ['a key like no other', ['a/b=c', 'PUT', 'x'], '400'],
  ['an unknown option', ['sky?fast'], '400'],
  ['a quick write', ['sky?quick', 'PUT', 'x'], '400'],
  ['two lines', ['sky', 'PUT', 'a\nb'], '400'],
  ['bytes that are no text', ['sky', 'PUT', new Uint8Array([200, 201])], '400'],
  ['a long key', ['k'.repeat(101), 'PUT', 'x'], '414'],
  ['a key of a megabyte', ['k'.repeat(1e6)], '414'],
  ['a value of a megabyte', ['sky', 'PUT', 'x'.repeat(1e6)], '413'],
] as const)('refuses %s in one sentence', async (_, [path, method, body], status) => {
  expect(await asked(path, method, body)).toMatch(new RegExp(`^${status} [^\\n]+\\.$`));
});

test('answers something that is no HTTP, and takes another port if its own is taken', async () => {
  const socket = connect(gateway.port, '127.0.0.1').end('hello\r\n\r\n');
  expect(await text(socket)).toMatch(/^HTTP\/1\.1 400 .*That isn't HTTP\.\n$/s);
  const other = await Gateway.open(gateway.port);
  expect(other.port).not.toBe(gateway.port);
  other.close();
});
