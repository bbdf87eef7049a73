// Every 20 ms, the store closes a time that's a little ahead: no later write gets a timestamp up to it. So a read of a
// closed time only has to wait for the write that it finds.
import { Process, type ProcessId } from '#harness';

export type Message =
  | { readonly type: 'commit'; readonly value: unknown }
  | { readonly type: 'committed'; readonly value: unknown; readonly timestamp: number }
  | { readonly type: 'read'; readonly at: number }
  | { readonly type: 'answer'; readonly at: number; readonly value: unknown };

export class Store extends Process<Message> {
  closed = 0;
  writes: { value: unknown; stamp: number }[] = [];
  openReads: [at: number, client: ProcessId][] = [];
  replies = new Map<string, [client: ProcessId, reply: Message]>();
  timers = 0;

  override start(): void {
    this.timeout('close');
  }

  receive(message: Message, from: ProcessId): void {
    if (message.type === 'commit') this.commit(message.value, from);
    if (message.type === 'read') this.read(message.at, from);
  }

  commit(value: unknown, client: ProcessId): void {
    const stamp = Math.max(this.trueTime().latest, this.closed + 1);
    this.closed = stamp;
    this.writes.push({ value, stamp });
    this.sendAfter(stamp, client, { type: 'committed', value, timestamp: stamp });
  }

  read(at: number, client: ProcessId): void {
    if (at > this.closed) return void this.openReads.push([at, client]);
    const { value = null, stamp = -Infinity } = this.writes.findLast((it) => it.stamp <= at) ?? {};
    this.sendAfter(stamp, client, { type: 'answer', at, value });
  }

  sendAfter(stamp: number, client: ProcessId, reply: Message): void {
    const waitMs = stamp + 1 - this.trueTime().earliest;
    if (waitMs <= 0) return this.send(client, reply);
    this.replies.set(String(++this.timers), [client, reply]);
    this.setTimer(String(this.timers), waitMs);
  }

  override timeout(timer: string): void {
    if (timer !== 'close') return this.send(...this.replies.get(timer)!);
    this.closed = Math.max(this.closed, this.trueTime().latest + 25);
    for (const [at, client] of this.openReads.splice(0)) this.read(at, client);
    this.setTimer('close', 20);
  }

  trueTime(): { readonly earliest: number; readonly latest: number } {
    const now = this.now();
    return { earliest: now - this.uncertaintyMs, latest: now + this.uncertaintyMs };
  }

  get uncertaintyMs(): number {
    return 4;
  }
}
