// A minimal layer for remote procedure calls, which the benchmark's cache and job queue are built on.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Process, type ProcessId } from '../../../library/index.ts';

interface Message {
  /** The name of a method, or 'reply'. */
  readonly type: string;
  readonly body: unknown;
  /** A message without an id gets no reply. */
  readonly id?: string;
}

/** Remote procedure calls, written with Node's timers and UUIDs as an application would. */
export class RpcProcess extends Process<Message> {
  readonly #pending = new Map<string | undefined, (body: unknown) => void>();

  /** @throws TimeoutError if no reply comes in time */
  rpc<Reply>(to: ProcessId, method: string, body?: unknown): Promise<Reply> {
    const id = randomUUID();
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    return new Promise<Reply>((resolve, reject) => {
      this.#pending.set(id, (reply) => resolve(reply as Reply));
      signal.addEventListener('abort', () => reject(signal.reason));
      this.send(to, { type: method, body, id });
    }).finally(() => this.#pending.delete(id));
  }

  async receive({ type, body, id }: Message, from: ProcessId): Promise<void> {
    if (type === 'reply') return this.#pending.get(id)?.(body);
    const method = this[type as keyof this] as (body: unknown, from: ProcessId) => unknown;
    const result = await method.call(this, body, from);
    if (id !== undefined) this.send(from, { type: 'reply', body: result, id });
  }

  save(key: string, value: unknown): void {
    this.disk.write(key, value);
    this.disk.flush();
  }
}

/** Repeats an attempt for as long as it times out. */
export async function retry<T>(attempt: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if ((error as Error).name !== 'TimeoutError') throw error;
      await sleep(BACKOFF_MS + Math.random() * BACKOFF_MS);
    }
  }
}

const TIMEOUT_MS = 2_000;
const BACKOFF_MS = 250;
