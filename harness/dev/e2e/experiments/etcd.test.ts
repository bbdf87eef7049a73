import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { spawnCommand } from '../command.ts';
import { waitUntilEmpty } from '../wait-until-empty.ts';
import { terminal } from '../terminal.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { makeTemporaryFolder } from '../../../workspace/system/temporary-folder.ts';
import { hasEtcdctl, hasTmux } from '../../verify/installed.ts';
import { fetchUnpooled } from '../fetch-unpooled.ts';

/** Versions before 3.4 need the first one. On a busy machine, an election may take longer than the usual 5 s. */
const env = { ...process.env, ETCDCTL_API: '3', ETCDCTL_COMMAND_TIMEOUT: '1m' };
const missing = hasTmux() ? (hasEtcdctl() ? undefined : 'etcdctl') : 'tmux';
const told = missing === undefined ? '' : `: skipped, because ${missing} is not installed`;

test.skipIf(missing !== undefined)(
  `etcdctl and curl write to the log, also after its leader was killed${told}`,
  async () => {
    const folder = makeTemporaryFolder('etcd ');
    // With etcd's own ports, this test could meet another one that takes the port of the killed leader.
    for (const port of [2379, 22379, 32379]) await occupy(port);
    // Without the trap, Ctrl-C may end the shell as well.
    const command = 'trap : INT; npm run etcd -- --from solutions';
    // Node would leave its machine code in the folder.
    const own = { TMPDIR: folder, NODE_DISABLE_COMPILE_CACHE: '1' };
    const screen = terminal(command, { columns: 100, cwd: ROOT, env: own });
    const shown = await screen.says(/etcd endpoints: \S+\s/);
    const endpoints = /127\S+/.exec(shown)?.[0] ?? '';
    const ports = endpoints.split(',').map((endpoint) => Number(endpoint.split(':')[1]));
    const options = { env: { ...env, ETCDCTL_ENDPOINTS: endpoints } };
    const etcdctl = async (...args: readonly string[]) =>
      (await promisify(execFile)('etcdctl', args, options)).stdout;

    expect(await etcdctl('put', 'sky', 'blue')).toBe('OK\n');
    expect(await etcdctl('get', 'sky')).toBe('sky\nblue\n');
    expect(await (await fetchUnpooled(`http://127.0.0.1:${ports[0]}/sky`)).text()).toBe('blue\n');

    const watcher = spawn('etcdctl', ['watch', 'sky', '--rev=1'], options);
    onTestFinished(() => void watcher.kill());
    let watched = '';
    const hearsGrey = new Promise<void>((resolve) => {
      watcher.stdout.setEncoding('utf8').on('data', (text: string) => {
        watched += text;
        if (watched.endsWith('grey\n')) resolve();
      });
    });
    screen.press('k');
    const killed = /s\d/.exec(await screen.says(/leader s\d is dead/))?.[0];
    // The command on the screen names a server that's alive.
    const printed = /127\S+/.exec(await screen.says(/etcdctl --endpoints=\S+ put/))?.[0];
    options.env.ETCDCTL_ENDPOINTS = String(printed);
    expect(await etcdctl('put', 'sky', 'grey')).toBe('OK\n');
    await hearsGrey;
    expect(watched).toBe('PUT\nsky\nblue\nPUT\nsky\ngrey\n');

    // The system closes a connection when the process at its other end is gone.
    const alive = ports.filter((_, i) => `s${i + 1}` !== killed);
    const connections = alive.map((port) => connect(port, '127.0.0.1').resume());
    await Promise.all(connections.map((connection) => once(connection, 'connect')));
    const areGone = Promise.all(connections.map(waitUntilClosed));
    screen.press('C-c');
    await screen.says('it ended with 130');
    await areGone;
    await waitUntilEmpty(folder);
  },
);

test('a comparison without etcd judges the log, and says how to get the other column', () => {
  const amounts = ['--kills', '1', '--cuts', '1', '--seconds', '1'];
  const { stdout, exitCode } = spawnCommand(
    ['etcd', '--compare', '--from', 'solutions', ...amounts],
    {
      env: { PATH: '' },
    },
  );

  expect(stdout).toMatch(/^ +yours\n start to first leader +[\d,]+ ms$/m);
  expect(stdout).toMatch(/^ 50 clients: writes a second +[\d,]+$/m);
  expect(stdout).toMatch(/^ leaders killed with kill -9 +1\n.* ms\n.* ms\n leaders cut off +1$/m);
  expect(stdout).toMatch(/^ confirmed writes lost +0\n stale reads +0\n linearizable.* yes$/m);
  expect(stdout).toContain('install etcd 3.4 or later');
  expect(stdout).not.toMatch(/.{81}/);
  expect(exitCode).toBe(0);
});

/** If a server dies before it has accepted a connection, the system closes that one with a reset. */
async function waitUntilClosed(connection: Socket): Promise<void> {
  await once(connection, 'close').catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ECONNRESET') throw error;
  });
}

/** Listens at a port until the test ends, unless somebody else does already. */
async function occupy(port: number): Promise<void> {
  const server = createServer();
  onTestFinished(() => void server.close());
  await new Promise<unknown>((resolve) => {
    server.once('error', resolve).listen(port, '127.0.0.1', () => resolve(undefined));
  });
}
