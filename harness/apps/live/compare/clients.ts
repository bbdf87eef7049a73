// The workload of `npm run etcd -- --compare` while faults are injected: concurrent reads, writes and compare-and-sets
// through etcd's API. Each is recorded with its times, so that verdict.ts can check the history.
import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Operation } from '../../../engine/linearizability/history.ts';
import type { ProcessId } from '../../../engine/simulator/process.ts';
import { IDS } from '../real/etcd.ts';
import { machineMs } from '../node-event.ts';
import type { ComparedServers } from './servers.ts';
import { LAST_READER } from './verdict.ts';

/** A write that a server has confirmed. */
export interface Confirmed {
  readonly by: ProcessId;
  readonly askedMs: number;
  readonly answeredMs: number;
}

type Asked = Pick<Operation, 'client' | 'op' | 'argument'> & { readonly key: string };
/** What a response adds to an operation. Undefined if there was none, or an error. */
type Heard = Partial<Operation> | undefined;

/**
 * Clients that record a history for the linearizability checker. Each stays with its server, also while that one is cut
 * off. Most of them contend for a few keys, which shows stale reads. But there, the next write would hide a lost one.
 * So one more client writes each of its keys only once.
 */
export class Clients {
  readonly history: Operation[] = [];
  /** The confirmed writes of the client that writes each key once, in the order of their answers. */
  readonly confirmed: Confirmed[] = [];
  readonly #servers: ComparedServers;
  readonly #isSerializable: boolean;
  /** The number of unanswered changes, by server and key. */
  readonly #open = new Map<string, number>();
  /** The last value that any client saw, by key. */
  readonly #seen = new Map<string, number>();
  #round = 1;
  #values = 0;
  #isRunning = true;

  constructor(servers: ComparedServers, isSerializable: boolean) {
    this.#servers = servers;
    this.#isSerializable = isSerializable;
    for (const [i, name] of NAMES.entries()) void this.#contend(name, serverOf(i));
    void this.#writeOnce();
  }

  /**
   * Moves the contending clients to fresh keys. Short histories are quick to judge, and each round leaves keys for the
   * last read.
   */
  takeNewKeys(): void {
    this.#round++;
  }

  stop(): void {
    this.#isRunning = false;
  }

  /** Reads every key that was ever asked for. @throws Stuck */
  async readAll(): Promise<void> {
    const invokedAt = machineMs();
    let values: ReadonlyMap<string | undefined, string | undefined> | undefined;
    let againMs = 0;
    const ask = async () => {
      againMs = machineMs() + LAST_READ_MS;
      const answer = await this.#servers.ask(this.#servers.leader.id, 'Range', ALL_KEYS);
      if (answer !== undefined) values ??= new Map(answer.kvs?.map((kv) => [kv.key, kv.value]));
    };
    const found = await this.#servers.until('the last read', () => {
      if (values === undefined && machineMs() >= againMs) void ask();
      return values;
    });
    const read = { client: LAST_READER, op: 'read', invokedAt, respondedAt: machineMs() };
    for (const key of new Set(this.history.map((each) => each.key as string))) {
      this.history.push({ ...read, key, result: valueOf(found.get(key)) });
    }
  }

  /** The loop of one contending client, which sends random operations to the server `id`. */
  async #contend(name: string, id: ProcessId): Promise<void> {
    let life = 1;
    while (this.#isRunning) {
      await sleep(THINK_TIME_MS);
      if (!this.#servers.isUp(id)) continue;
      const key = `${KEYS[randomInt(KEYS.length)]}${this.#round}`;
      const answered = this.#sendRandomOperation(`${name}${life}@${id}`, id, key);
      // A late answer still counts. A client does one thing at a time, so it goes on under a new name.
      if (!(await Promise.race([answered, sleep(TIMEOUT_MS, false)]))) life++;
    }
  }

  async #sendRandomOperation(client: string, id: ProcessId, key: string): Promise<boolean> {
    const place = `${id} ${key}`;
    const count = (more: number) => this.#open.set(place, (this.#open.get(place) ?? 0) + more);
    if ((this.#open.get(place) ?? 0) >= MAX_OPEN || randomInt(2) === 0) {
      return this.#record({ client, op: 'read', key }, () => this.#read(id, key));
    }
    const [expected, value] = [this.#seen.get(key), ++this.#values];
    count(1);
    const isAnswered = await (expected === undefined || randomInt(2) === 0
      ? this.#write(client, id, key, value)
      : this.#record({ client, op: 'cas', key, argument: [expected, value] }, () =>
          this.#compareAndSet(id, key, expected, value),
        ));
    count(-1);
    return isAnswered;
  }

  /**
   * The client that writes each key once. It never waits for an answer, so it notices at once when writes work again.
   */
  async #writeOnce(): Promise<void> {
    for (let nth = 1; this.#isRunning; nth++, await sleep(WRITE_EVERY_MS)) {
      const [by, askedMs] = [serverOf(nth), machineMs()];
      if (!this.#servers.isUp(by)) continue;
      void this.#write(`gina${nth}@${by}`, by, `once${nth}`, nth).then((isAnswered) => {
        if (isAnswered) this.confirmed.push({ by, askedMs, answeredMs: machineMs() });
      });
    }
  }

  #write(client: string, id: ProcessId, key: string, value: number): Promise<boolean> {
    return this.#record({ client, op: 'write', key, argument: value }, async () => {
      return (await this.#servers.ask(id, 'Put', { key, value: String(value) })) && {};
    });
  }

  async #read(id: ProcessId, key: string): Promise<Heard> {
    const serializable = this.#isSerializable;
    const answer = await this.#servers.ask(id, 'Range', { key, serializable });
    return answer && { result: valueOf(answer.kvs?.[0]?.value) };
  }

  /**
   * A compare-and-set that reads the value if it fails, as Kubernetes does. The checker learns more from that read than
   * from a "no".
   */
  async #compareAndSet(id: ProcessId, key: string, from: number, to: number): Promise<Heard> {
    const answer = await this.#servers.ask(id, 'Txn', {
      compare: [{ key, target: BY_VALUE, value: String(from) }],
      success: [{ put: { key, value: String(to) } }],
      failure: [{ range: { key } }],
    });
    if (answer === undefined) return undefined;
    if (answer.succeeded === true) return { result: true };
    const result = valueOf(answer.responses?.[0]?.range?.kvs?.[0]?.value);
    return result === from ? { result: false } : { op: 'read', argument: undefined, result };
  }

  /**
   * Adds an operation to the history as pending, and completes it if an answer comes. Resolves with whether one did.
   */
  async #record(asked: Asked, ask: () => Promise<Heard>): Promise<boolean> {
    const pending = { ...asked, invokedAt: machineMs() };
    const index = this.history.push(pending) - 1;
    const heard = await ask();
    if (heard === undefined) return false;
    this.history[index] = { ...pending, ...heard, respondedAt: machineMs() };
    if (typeof heard.result === 'number') this.#seen.set(asked.key, heard.result);
    return true;
  }
}

function serverOf(nth: number): ProcessId {
  return IDS[nth % IDS.length] as ProcessId;
}

function valueOf(text: string | undefined): number | null {
  return text === undefined ? null : Number(text);
}

/** The contending clients, two for each server. */
const NAMES = ['anna', 'ben', 'carl', 'dora', 'emil', 'finn'];
const KEYS = ['x', 'y'];
const ALL_KEYS = { key: '\0', rangeEnd: '\0' };
/** `Compare.VALUE` in etcd's rpc.proto. */
const BY_VALUE = 3;
/**
 * How long a client waits for an answer, which is less than an election takes. etcd would keep a client waiting for 5 s
 * if it has passed its request to a dead leader.
 */
export const TIMEOUT_MS = 100;
/** How often a fresh key is written, to the servers in turn. It limits how exact the time to the next write is. */
export const WRITE_EVERY_MS = 10;
const THINK_TIME_MS = 10;
/**
 * The most unanswered changes of one key at one server. The checker may have to try every subset of the changes that
 * overlap.
 */
const MAX_OPEN = 2;
/** The last read is sent again after this long, because the leader may have changed. */
const LAST_READ_MS = 1_000;
