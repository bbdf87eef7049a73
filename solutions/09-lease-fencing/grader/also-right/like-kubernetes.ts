// Follows Kubernetes (kubernetes/client-go, tools/leaderelection/leaderelection.go).
// Acquiring and renewing are one routine: read the record, then update it on the ETag just read.
// Candidates poll at a short, jittered retry period, and take over once they've seen no change for a
// whole lease. After a 409 or a timeout the routine starts again with a read, and a leader whose
// updates keep failing steps down. Time is added up from timers, since the wall clock can jump.

import { Process, type ProcessId } from '#harness';

/** Keeps a balance. Workers read it, add something, and write it back. */
export class Ledger extends Process<Message> {
  balance = this.disk.read<number>('balance') ?? 0;

  /** The highest token so far, and the worker that first showed it. */
  fence = this.disk.read<{ token: number; worker: ProcessId }>('fence');

  admits(token: number, worker: ProcessId): boolean {
    if (this.fence !== undefined && token <= this.fence.token) {
      return token === this.fence.token && worker === this.fence.worker;
    }
    this.disk.write('fence', { token, worker });
    this.disk.flush();
    this.fence = { token, worker };
    return true;
  }

  receive(message: Message, from: ProcessId): void {
    if (message.type !== 'read' && message.type !== 'write') return;
    const { token } = message;
    if (!this.admits(token, from)) return this.send(from, { type: 'refused', token });
    if (message.type === 'read') {
      return this.send(from, { type: 'balance', token, balance: this.balance });
    }
    this.balance = message.balance;
    this.disk.write('balance', this.balance);
    this.disk.flush();
    this.send(from, { type: 'written', token });
  }
}

/** Takes the lease, works, and gives it up again. Several workers want the same one. */
export class Worker extends Process<Message> {
  /** The lock's ETag, as far as I know. `onPut` sets it after each successful write. */
  etag = '';

  /** Somebody else's record, and how long it will have been unchanged at my next read, at least. */
  observed: { etag: string; ms: number } | undefined;
  /** Updates in a row that ended in a 409 or a timeout. */
  failures = 0;

  /** Tries to acquire or to renew, depending on the record. */
  onGet(answer: GetAnswer): void {
    const { observed } = this;
    this.observed = undefined;

    if (this.token > 0) {
      if (answer.status === 404) return this.lose();
      if (answer.lock.holder !== this.id || answer.lock.token !== this.token) return this.lose();
      this.etag = answer.etag; // an update may have worked although its answer was lost
      return this.claim(this.token, { ifMatch: answer.etag });
    }

    if (answer.status === 404) return this.claim(1, { ifNoneMatch: '*' });
    const { etag, lock } = answer;
    const unchangedMs = observed?.etag === etag ? observed.ms : 0;
    if (lock.holder === '' || lock.holder === this.id || unchangedMs >= leaseMs) {
      this.claim(lock.token + 1, { ifMatch: etag });
      return;
    }
    const pause = Math.round(retryPeriodMs * (1 + jitterFactor * this.random()));
    this.observed = { etag, ms: unchangedMs + pause };
    this.wait(pause);
  }

  /** A renewal begins with a read. `onGet` claims the same token if the record is still mine. */
  renew(): void {
    this.get();
  }

  /** One attempt to clear the holder. The count of transitions stays. */
  giveUp(): void {
    this.failures = 0;
    this.put({ holder: '', token: this.token, until: this.now() }, { ifMatch: this.etag });
  }

  // ── Nothing to write from here to the end of the class: requests, and the work ─────────────────

  /** The token of my lease, or 0 if I don't think that I have one. */
  token = 0;
  /** What's left to do. */
  task: Task | undefined;
  /** My last request to the store, while it's unanswered. */
  asked: Get | Put | Delete | undefined;
  /** Each restart adds 1,000, so that old answers don't match new requests. */
  requests = this.countStarts() * 1_000;

  /** Asks the store for the lock. The answer goes to `onGet`. */
  get(): void {
    this.ask({ type: 'GET', request: ++this.requests });
  }

  /** Writes the lock if the condition is true. The answer, or a timeout, goes to `onPut`. */
  put(lock: Lock, condition: Condition = {}): void {
    this.ask({ type: 'PUT', lock, condition, request: ++this.requests });
  }

  /** Writes my name into the lock, with this token and a new `until`. */
  claim(token: number, condition: Condition): void {
    this.put({ holder: this.id, token, until: this.now() + leaseMs }, condition);
  }

  /** After a 409 or a timeout, the next attempt begins with a read, until the leader steps down. */
  onPut(answer: PutAnswer, { lock }: Put): void {
    if (answer.status === 200) {
      this.failures = 0;
      this.etag = answer.etag;
      this.hold(lock.token);
    } else if (answer.status === 412 || this.token === 0 || ++this.failures >= renewAttempts) {
      this.failures = 0;
      this.lose();
    } else {
      this.get();
    }
  }

  /** Deletes the lock. */
  delete(): void {
    this.ask({ type: 'DELETE', request: ++this.requests });
  }

  /** Asks for the lock again, some ms from now. */
  wait(ms: number): void {
    this.setTimer('get', ms);
  }

  /** A PUT has made or kept the lease mine. Starts the work, and schedules `renew`. */
  hold(token: number): void {
    const isNew = token !== this.token;
    if (isNew) this.stop();
    this.token = token;
    this.setTimer('renew', renewMs);
    if (!isNew) return;
    this.note(`holds ${token}`, { leads: token });
    this.tell({ type: 'read', token });
  }

  /** The lease isn't mine, or no longer is. If there's work left, it begins again with GET. */
  lose(): void {
    if (this.token > 0) this.note(`lost ${this.token}`, { lost: this.token });
    this.stop();
    if (this.task !== undefined) this.get();
  }

  /** There's something to add to the balance, and it takes a while. The tests call this. */
  work(amount: number, ms = 0): void {
    if (this.task !== undefined) return;
    this.task = { amount, ms, sum: undefined };
    this.get();
  }

  receive(message: Message): void {
    if ('request' in message) return this.onAnswer(message as Answer);
    const { task } = this;
    if (message.token !== this.token || task === undefined) return;
    if (message.type === 'refused') return this.lose();
    if (message.type === 'balance' && task.sum === undefined) {
      this.task = { ...task, sum: message.balance + task.amount };
      this.cancelTimer('ledger');
      this.setTimer('work', task.ms);
    }
    if (message.type === 'written') {
      this.note('done', { responded: this.token });
      this.task = undefined;
      this.giveUp();
      this.stop();
    }
  }

  onAnswer({ type, request, ...rest }: Answer): void {
    const { asked } = this;
    if (asked?.request !== request) return;
    this.asked = undefined;
    this.cancelTimer('answer');
    const answer = { status: Number(type), ...rest } as unknown;
    if (this.task === undefined) return;
    if (asked.type === 'GET') this.onGet(answer as GetAnswer);
    if (asked.type === 'PUT') this.onPut(answer as PutAnswer, asked);
  }

  override timeout(timer: string): void {
    const { asked, task, token } = this;
    if (timer === 'get') this.get();
    if (timer === 'renew') this.renew();
    if (timer === 'work' || (timer === 'ledger' && task?.sum !== undefined)) {
      this.tell({ type: 'write', token, balance: task?.sum ?? 0 });
    } else if (timer === 'ledger') this.tell({ type: 'read', token });
    if (timer !== 'answer' || task === undefined) return;
    this.asked = undefined;
    if (asked?.type === 'PUT') this.onPut({ status: 'timeout' }, asked);
    if (asked?.type === 'GET') this.get();
  }

  ask(request: Get | Put | Delete): void {
    this.asked = request;
    this.send('store', request);
    this.setTimer('answer', answerMs);
  }

  /** Sends a request to the ledger, and repeats it if there's no answer. */
  tell(request: Read | Write): void {
    this.send('ledger', request);
    this.setTimer('ledger', answerMs);
  }

  stop(): void {
    this.token = 0;
    if (this.task !== undefined) this.task = { ...this.task, sum: undefined };
    for (const timer of ['renew', 'work', 'ledger']) this.cancelTimer(timer);
  }

  countStarts(): number {
    const before = this.disk.read<number>('starts') ?? 0;
    this.disk.write('starts', before + 1);
    this.disk.flush();
    return before;
  }
}

/** Kubernetes usually retries every 2 s, for a lease of 15 s. */
const retryPeriodMs = 133;
const jitterFactor = 1.2;
/** Stands for the renew deadline: this many timeouts end a renewal before the lease is over. */
const renewAttempts = 5;

interface Task {
  readonly amount: number;
  readonly ms: number;
  /** The new balance, once I know the old one. */
  readonly sum: number | undefined;
}

// ── Nothing to write below this line: times and messages ─────────────────────────────────────────

/** A lease lasts this long, in ms. */
export const leaseMs = 1_000;
/** A holder renews its lease this often. */
export const renewMs = 300;
/** A request without an answer counts as timed out after this long. */
export const answerMs = 100;

/** The contents of the lock, which is an object in the store. */
export interface Lock {
  /** The worker that has the lease, or '' if it's free. */
  readonly holder: ProcessId;
  /** Its fencing token. */
  readonly token: number;
  /** The end of the lease, on the holder's clock. */
  readonly until: number;
}

export type Message = Get | Put | Delete | Answer | Read | Write | Reply;

/** Every request to the store has a number, and its answer repeats that. */
export interface Get {
  readonly type: 'GET';
  readonly request: number;
}

export interface Put {
  readonly type: 'PUT';
  readonly lock: Lock;
  readonly condition: Condition;
  readonly request: number;
}

export interface Delete {
  readonly type: 'DELETE';
  readonly request: number;
}

/**
 * `{ ifNoneMatch: '*' }`: only if there's no lock yet. `{ ifMatch: etag }`: only if it still has
 * this ETag.
 */
export interface Condition {
  readonly ifNoneMatch?: '*';
  readonly ifMatch?: string;
}

export type Answer =
  | {
      readonly type: '200';
      readonly etag: string;
      /** Only GET returns the contents. */
      readonly lock?: Lock;
      readonly request: number;
    }
  | { readonly type: '204' | '404' | '409' | '412'; readonly request: number };

export type GetAnswer =
  | { readonly status: 200; readonly etag: string; readonly lock: Lock }
  | { readonly status: 404 };

export type PutAnswer =
  | { readonly status: 200; readonly etag: string }
  | { readonly status: 409 | 412 | 'timeout' };

/** A worker asks the ledger for the balance, or sends a new one. */
export interface Read {
  readonly type: 'read';
  readonly token: number;
}

export interface Write {
  readonly type: 'write';
  readonly token: number;
  readonly balance: number;
}

export type Reply =
  | { readonly type: 'balance'; readonly token: number; readonly balance: number }
  | { readonly type: 'written' | 'refused'; readonly token: number };
