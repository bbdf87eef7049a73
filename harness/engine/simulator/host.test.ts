import { expect, test } from 'vitest';
import { FlushFailed } from './disk.ts';
import { Host, type World } from './host.ts';
import { Process, type ProcessId } from './process.ts';

/** Counts its messages, and answers before the count is safe. */
class Hasty extends Process<string> {
  count = this.disk.read<number>('count') ?? 0;

  receive(_: string, from: ProcessId): void {
    this.disk.write('count', ++this.count);
    this.send(from, `${this.count} so far`);
    this.disk.flush();
  }
}

/** A world as one of real machines would be: a disk is a file, and messages leave after the handler. */
class RealWorld implements World {
  readonly sent: string[] = [];
  file: ReadonlyMap<string, unknown> = new Map();
  isFull = false;
  #outbox: string[] = [];

  /** The machine is switched on. */
  boot(): Host {
    const host = new Host(this, 'me', ['me', 'you'], Hasty);
    host.contents.load({ durable: this.file, current: this.file, unflushed: [] });
    host.build();
    return host;
  }

  hear(host: Host, message: string): void {
    this.#outbox = [];
    host.receive(message, 'you');
    this.sent.push(...this.#outbox);
  }

  send(_: Host, to: ProcessId, message: unknown): void {
    this.#outbox.push(`${to}: ${message as string}`);
  }

  flush({ contents }: Host): void {
    if (this.isFull) throw new FlushFailed('the file cannot be written');
    this.file = contents.save().current;
  }

  setTimer(): void {}
  cancelTimer(): void {}
  record(): void {}

  now(): number {
    return 0;
  }

  random(): number {
    return 0;
  }
}

test('a world can delay effects until the handler is done, and keep the disk in a file', () => {
  const world = new RealWorld();
  const host = world.boot();
  world.hear(host, 'hello');
  world.isFull = true;
  expect(() => world.hear(host, 'again')).toThrow(FlushFailed);
  expect(world.sent).toEqual(['you: 1 so far']);

  world.isFull = false;
  world.hear(world.boot(), 'hello');
  expect(world.sent).toEqual(['you: 1 so far', 'you: 2 so far']);
});

/** Sets up its disk at its first start, and relies on that. */
class Settled extends Process<string> {
  readonly home: string;

  constructor() {
    super();
    if (this.disk.read('address') === undefined) this.disk.write('address', { town: 'Aarhus' });
    this.home = this.disk.read<{ town: string }>('address')!.town.toUpperCase();
  }

  receive(): void {}
}

test('a process that is down can be looked at, even if its first writes were lost', () => {
  const host = new Host(new RealWorld(), 'me', ['me'], Settled);
  expect(host.toLookAt()).toHaveProperty('home', 'AARHUS');
  expect(host.disk.read('address')).toBeUndefined();

  host.contents.write('address', {});
  expect(() => host.toLookAt()).toThrow(
    "me can't be built from its disk. Its constructor threw TypeError",
  );
});
