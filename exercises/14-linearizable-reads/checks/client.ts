// The clients of the cluster. Their notes say when an operation begins and ends, for the linearizability check.
import { type ProcessId, show } from '#harness';
import { RaftClient } from '../../shared/raft-log/client.ts';
import type { AnyMessage, Of } from './messages.ts';

export const clients = ['alice', 'bob', 'carol'] as const;
/**
 * The names of the two `LoadClient`s. A server that keys reads by `client + id` mixes them up: 'kiosk' + 11 equals
 * 'kiosk1' + 1.
 */
export const KIOSKS = ['kiosk', 'kiosk1'] as const;

/**
 * Reads and writes, one at a time. It asks again until it has an answer, and tries all servers in turn. It inherits
 * `number`, the id of its last request, and `target`, the server that it asks. `turnsTo` changes the target to the given
 * server, or else to the next.
 */
export class Client extends RaftClient<AnyMessage> {
  request: Of<'Read' | 'Write'> | undefined = undefined;

  reads(target = this.target): void {
    this.begin(target, { type: 'Read', id: this.number + 1 });
  }

  writes(value: string, target = this.target): void {
    this.begin(target, { type: 'Write', id: this.number + 1, value });
  }

  receive(message: AnyMessage, from: ProcessId): void {
    if (!('id' in message) || message.id !== this.request?.id) return;
    if (message.type === 'Done') this.finish('done', { responded: true });
    if (message.type === 'Value') {
      this.finish(`gets ${show(message.value)}`, { responded: true, value: message.value });
    }
    if (message.type !== 'Refused' || from !== this.target) return;
    this.turnsTo(message.leaderId);
    this.setTimer('refused', REFUSED_MS);
  }

  /** Sends the open request: for the `first` time, after it was `refused`, or after `silence` to the next server. */
  override timeout(timer: string): void {
    if (this.request === undefined) return;
    if (timer === 'silence') this.turnsTo();
    this.send(this.target, this.request);
    this.setTimer('silence', SILENCE_MS);
  }

  private begin(target: ProcessId, request: Of<'Read' | 'Write'>): void {
    if (this.request !== undefined) this.finish('gives up', { gaveUp: true });
    this.countsRequest();
    this.request = request;
    this.target = target;
    const invoked = 'value' in request ? { op: 'write', value: request.value } : { op: 'read' };
    this.note('value' in request ? `writes ${show(request.value)}` : 'reads', { invoked });
    this.timeout('first');
  }

  private finish(text: string, about: object): void {
    this.request = undefined;
    this.cancelTimer('refused');
    this.cancelTimer('silence');
    this.note(text, about);
  }
}

/** The client of tables, which only asks again if it's refused. A retry after silence would hide a forgotten read. */
export class NoTimeoutClient extends Client {
  protected override setTimer(timer: string, ms: number): void {
    if (timer !== 'silence') super.setTimer(timer, ms);
  }
}

/** When a read is sent again. 'always' is both after a refusal and after silence. */
export type Retries = 'never' | 'when refused' | 'always';

/** The client of random walks, which has many reads open. The walk chooses their numbers, and when they're retried. */
export class LoadClient extends Client {
  /** The reads that may still be retried, by id. Each has a timer whose name is that id. */
  readonly #open = new Map<number, Retries>();

  sendRead(id: number, target: ProcessId, retries: Retries): void {
    this.target = target;
    if (retries !== 'never') this.#open.set(id, retries);
    this.timeout(String(id));
  }

  stopRetrying(ids = [...this.#open.keys()]): void {
    for (const id of ids) if (this.#open.delete(id)) this.cancelTimer(String(id));
  }

  override receive(message: AnyMessage): void {
    if (!('id' in message) || !this.#open.has(message.id)) return;
    if (message.type === 'Value') this.stopRetrying([message.id]);
    else this.setTimer(String(message.id), REFUSED_MS);
  }

  override timeout(timer: string): void {
    const id = Number(timer);
    this.send(this.target, { type: 'Read', id });
    if (this.#open.get(id) === 'always') this.setTimer(timer, SILENCE_MS);
  }
}

/** A client that's refused asks again after this time. */
const REFUSED_MS = 20;
/** A client that hears nothing asks again after this time. */
export const SILENCE_MS = 200;

/**
 * A client and an id for the nth read, chosen to be confused. Of four reads in a row, two have the same id, two are
 * equal as `client + id`, and one has a huge id.
 */
export function confusableRead(nth: number): readonly [ProcessId, number] {
  const id = nth - (nth % 4);
  if (nth % 4 === 0) return [KIOSKS[1], id];
  if (nth % 4 === 1) return [KIOSKS[0], Number(`1${id}`)];
  return nth % 4 === 2 ? [KIOSKS[0], id] : [KIOSKS[1], 2 ** 32 - id];
}
