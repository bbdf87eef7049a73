import { alsoRight } from '#harness';

const STATE = 'state = {\n    shards: {';
const INSTALLS = "this.state.shards[shard] = { status: 'serving', data, move };";
const DELETES = "this.state.shards[shard] = { status: 'absent', data: noData(), move };";
const STARTS = "this.state = this.disk.read<typeof this.state>('state') ?? this.state;";
const SAVES = "this.disk.write('state', this.state);\n    this.disk.flush();";
const CLASS = 'export class Server extends Process<Message> {';
const FIRST_HANDLER = '  /** TODO 1';

export default alsoRight(
  {
    'has one table of replies, sends all of it, and merges what arrives': [
      [STATE, 'state = {\n    replies: {} as Record<string, number>,\n    shards: {'],
      ['let value = data.replies[request];', 'let value = this.state.replies[request];'],
      ['data.replies[request] = value;', 'this.state.replies[request] = value;'],
      ['data: mine.data }', 'data: { ...mine.data, replies: this.state.replies } }'],
      [INSTALLS, `${INSTALLS}\n      Object.assign(this.state.replies, data.replies);`],
    ],
    'repeats a reply for a shard that has left': [
      "if (status !== 'serving') return",
      "if (status !== 'serving' && !([client, seq].join(' ') in this.state.replies))\n      return",
    ],
    'saves no counter that is 0': [
      'data.counters[key] = value;',
      'if (value === 0) delete data.counters[key];\n      else data.counters[key] = value;',
    ],
  },
  {
    "deletes in the background, and goes on after a restart, like MongoDB's range deleter": [
      [DELETES, "this.state.shards[shard].status = 'absent';\n      this.setTimer('delete', 900);"],
      [STARTS, `${STARTS}\n    if (this.orphans().length > 0) this.setTimer('delete', 900);`],
      [
        FIRST_HANDLER,
        `  orphans(): Shard[] {
    return Object.values(this.state.shards).filter(
      ({ status, data }) => status === 'absent' && Object.keys(data.counters).length > 0,
    );
  }

  override timeout(): void {
    for (const orphan of this.orphans()) orphan.data = noData();
    this.save();
  }

${FIRST_HANDLER}`,
      ],
    ],
  },
  {
    'has a record for each shard, and removes it for a tombstone, like a replica in CockroachDB': [
      [
        STARTS,
        `for (const id of shardIds) {
      const saved = this.disk.read<Shard | number>(id) ?? this.state.shards[id];
      this.state.shards[id] =
        typeof saved === 'number' ? { status: 'absent', data: noData(), move: saved } : saved;
    }`,
      ],
      [
        SAVES,
        `for (const [id, shard] of Object.entries(this.state.shards))
      this.disk.write(id, shard.status === 'absent' ? shard.move : shard);
    this.disk.flush();`,
      ],
    ],
    'answers every freeze, with whatever it has': ['if (move < mine.move) return;', ''],
  },
  {
    'queues requests for a moment, but obeys the controller at once': [
      ['return this.onRequest(message, from);', 'return this.enqueue(message, from);'],
      [
        FIRST_HANDLER,
        `  queue: [Request, ProcessId][] = [];

  enqueue(request: Request, client: ProcessId): void {
    if (this.queue.push([request, client]) === 1) this.setTimer('queue', 5);
  }

  override timeout(): void {
    for (const [request, client] of this.queue.splice(0)) this.onRequest(request, client);
  }

${FIRST_HANDLER}`,
      ],
    ],
  },
  {
    "flushes in groups, and holds its answers back until then, like PostgreSQL's group commit": [
      [SAVES, "this.disk.write('state', this.state);"],
      [
        CLASS,
        `abstract class GroupCommit extends Process<Message> {
  outbox: [ProcessId, Message][] = [];

  protected override send(to: ProcessId, message: Message): void {
    if (this.outbox.length === 0) this.setTimer('flush', 5);
    this.outbox.push([to, structuredClone(message)]);
  }

  override timeout(_timer: string): void {
    this.disk.flush();
    for (const [to, message] of this.outbox.splice(0)) super.send(to, message);
  }
}

export class Server extends GroupCommit {`,
      ],
    ],
  },
);
