// Two machines with a cable between them, made of Linux's network namespaces. They have no way to any other network, and
// need no root, because they belong to a user namespace of their own. A namespace has no name and no file: it's gone with
// its last process, so even a test that was killed leaves none behind.
import { type ChildProcessByStdio, spawn, type SpawnOptionsWithoutStdio } from 'node:child_process';
import { once } from 'node:events';
import type { Readable, Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { kill } from '../../../base/platform/signals.js';

type Child = ChildProcessByStdio<Writable, Readable, null>;
type StartOptions = Pick<SpawnOptionsWithoutStdio, 'cwd' | 'env'>;

/** What a request has led to. Without a reply, `status` is the code of the error, such as `ECONNREFUSED`. */
export interface Fetched {
  readonly status: number | string;
  readonly body: string;
}

const FETCH = `const [url, body] = process.argv.slice(1);
const fetched = await fetch(url, body && { method: 'POST', body }).then(
  async (reply) => ({ status: reply.status, body: await reply.text() }),
  (error) => ({ status: error.cause?.code ?? error.message, body: '' }),
);
console.log(JSON.stringify(fetched));`;

export class TestMachine {
  readonly address: string;
  /** The id of the process that keeps its namespace alive. */
  readonly pid: number;

  constructor(address: string, pid: number) {
    this.address = address;
    this.pid = pid;
  }

  /** Starts a program on this machine. It's killed when the test ends, or when the test's process dies. */
  start(command: readonly string[], options?: StartOptions): Child {
    const enter = ['nsenter', `--target=${this.pid}`, '--user', '--net', '--preserve-credentials'];
    return startForTest([...enter, 'setpriv', '--pdeathsig=KILL', ...command], options);
  }

  /** Resolves to what the program has printed. @throws Error if it fails */
  async run(...command: readonly string[]): Promise<string> {
    const child = this.start(command, { env: { PATH: process.env['PATH'] } });
    const [printed, [exitCode]] = await Promise.all([text(child.stdout), once(child, 'close')]);
    if (exitCode !== 0) throw new Error(`${command.join(' ')} has ended with ${exitCode}.`);
    return printed;
  }

  /** Gets an address from this machine, or posts `json` to it. */
  async fetch(url: string, json?: object): Promise<Fetched> {
    const body = json ? [JSON.stringify(json)] : [];
    return JSON.parse(
      await this.run(process.execPath, '--input-type=module', '-e', FETCH, url, ...body),
    );
  }
}

/** The machines last until the test ends. Their addresses are from a range that's reserved for examples. */
export async function connectTwoMachines(): Promise<readonly [TestMachine, TestMachine]> {
  const first = await boot(
    '198.51.100.1',
    startForTest(['unshare', '--map-root-user', '--net', ...IDLE]),
  );
  const second = await boot('198.51.100.2', first.start(['unshare', '--net', ...IDLE]));
  await first.run(
    ...`ip link add name cable type veth peer name cable netns ${second.pid}`.split(' '),
  );
  for (const machine of [first, second])
    await machine.run(
      'sh',
      '-ec',
      `ip address add ${machine.address}/24 dev cable; ip link set dev cable up; ip link set dev lo up`,
    );
  return [first, second];
}

/** Prints a line once it's in its namespace, and then waits for the end of its input. */
const IDLE = ['sh', '-c', 'echo; exec cat'];

async function boot(address: string, idle: Child): Promise<TestMachine> {
  const isUp = await Promise.race([
    once(idle.stdout, 'data').then(() => true),
    once(idle, 'exit').then(() => false),
  ]);
  if (!isUp) throw new Error(`The network namespace for ${address} can't be made.`);
  return new TestMachine(address, idle.pid!);
}

function startForTest([program = '', ...args]: readonly string[], options?: StartOptions): Child {
  const child = spawn(program, args, {
    ...options,
    detached: true,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  // It leads a process group, so that its workers don't outlive it.
  const exited = once(child, 'exit').then(() => kill(-child.pid!));
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await exited;
  });
  return child;
}
