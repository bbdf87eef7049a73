// The processes of a run. The attendee's `Client` and `Server` only make decisions, and these subclasses add the messages
// and the timers. The names of their timers begin with #, so any other timer is the attendee's.
// The attempt is a parameter, because the lab runs both ours and the attendee's.
import { isJudged, type ProcessId, type Simulation } from '#harness';
import type * as attempts from '../retry-storm.ts';
import type { Failure, Request } from '../retry-storm.ts';
import type { Load } from './load.ts';
import { checkDelay, checkDelayLimit, checkIdle, MAX_DELAY_MS, failNotWaiting } from './rules.ts';

export type Attempt = Pick<typeof attempts, 'Client' | 'Server' | 'workMs'>;
export type ClientClass = ReturnType<typeof clientsOf>['YourClient'];
export type ServerClass = ReturnType<typeof serversOf>['YourServer'];

/** The number of a request, and which of its tries this is, from 1. */
interface Try {
  readonly request: number;
  readonly tries: number;
}

export type Message =
  | ({ readonly type: 'request'; readonly deadline: number } & Try)
  | ({ readonly type: 'reply' } & Try)
  | ({ readonly type: 'refused' } & Try);

const LATENCY_MS = 1;
/** The limit for one run. A retry storm has about a thousand events in each second. */
const MAX_EVENTS = 1_000_000;

/** A request that has neither succeeded nor been given up. It waits for a reply, or for its next try. */
interface Pending {
  tries: number;
  lastDelayMs: number;
  isWaitingForReply: boolean;
  readonly timeoutMs: number;
}

export function clientsOf({ Client }: Pick<Attempt, 'Client'>) {
  /** Sends requests, and asks the attendee's code about each retry. */
  class YourClient extends Client {
    readonly #load: Load;
    readonly #pending = new Map<number, Pending>();
    #requests = 0;

    constructor(load: Load) {
      super();
      this.#load = load;
    }

    makeRequest(): void {
      const request = ++this.#requests;
      const { timeoutsMs } = this.#load.conditions;
      const timeoutMs = timeoutsMs[request % timeoutsMs.length]!;
      this.#pending.set(request, { tries: 0, lastDelayMs: 0, isWaitingForReply: true, timeoutMs });
      this.#load.current.requests++;
      this.#load.open++;
      this.onRequest();
      this.#try(request);
    }

    /** Tells the attendee's code of so many requests that succeed at their first try. */
    succeed(requests: number): void {
      for (let nth = 0; nth < requests; nth++) {
        this.onRequest();
        this.onSuccess(1);
      }
    }

    receive(received: unknown): void {
      const { type, request, tries } = received as Message;
      const pending = this.#pending.get(request);
      if (pending?.tries !== tries || !pending.isWaitingForReply) return;
      if (type === 'refused') return this.#fail(request, pending, 'refused');
      this.#end(request);
      this.#load.current.successes++;
      this.onSuccess(tries);
    }

    override timeout(timer: string): void {
      if (!timer.startsWith('#')) return super.timeout(timer);
      const request = Number(timer.slice(1));
      const pending = this.#pending.get(request)!;
      if (pending.isWaitingForReply) return this.#fail(request, pending, 'timeout');
      this.#load.current.retries++;
      this.#load.retries.push({ nth: pending.tries, waitedMs: pending.lastDelayMs });
      this.#try(request);
    }

    #try(request: number): void {
      const pending = this.#pending.get(request)!;
      const deadline = this.now() + pending.timeoutMs;
      pending.tries++;
      pending.isWaitingForReply = true;
      this.send('server', { type: 'request', request, tries: pending.tries, deadline });
      // A reply that's sent at the deadline still has to travel.
      this.setTimer(`#${request}`, pending.timeoutMs + 2 * LATENCY_MS);
    }

    /** A try has failed. Gives the request up, or plans its next try. */
    #fail(request: number, pending: Pending, reason: Failure['reason']): void {
      const { tries, lastDelayMs } = pending;
      const failure = { tries, reason, lastDelayMs };
      this.onFailure(failure);
      if (tries >= this.#load.conditions.maxTries || !this.mayRetry(failure)) {
        this.note(`gives up request ${request}`, { request, ...failure });
        return this.#end(request);
      }
      pending.lastDelayMs = this.delay(failure);
      checkDelay(pending.lastDelayMs, failure);
      if (isJudged('delayLimit')) checkDelayLimit(pending.lastDelayMs, failure);
      pending.isWaitingForReply = false;
      // Some rows last until all requests have ended, so no wait may take days.
      this.setTimer(`#${request}`, Math.min(pending.lastDelayMs, MAX_DELAY_MS));
    }

    #end(request: number): void {
      this.cancelTimer(`#${request}`);
      this.#pending.delete(request);
      this.#load.open--;
    }
  }

  /** The attendee's `delay`, without a budget. */
  class PersistentClient extends YourClient {
    override mayRetry(): boolean {
      return true;
    }
  }

  /** Has backoff and jitter, and retries whenever it can. */
  class CarelessClient extends PersistentClient {
    override start(): void {}
    override onRequest(): void {}
    override onFailure(): void {}
    override onSuccess(): void {}

    override delay({ tries }: Failure): number {
      return Math.round(this.random() * 50 * 2 ** tries);
    }
  }

  return { YourClient, PersistentClient, CarelessClient };
}

interface Admitted extends Try {
  readonly deadline: number;
  readonly from: ProcessId;
}

export function serversOf({ Server, workMs }: Omit<Attempt, 'Client'>) {
  /** Works on one request at a time, and asks the attendee's code which. */
  class YourServer extends Server {
    readonly #load: Load;
    /** Every try that was admitted and hasn't been worked on, by its `id`. */
    readonly #admitted = new Map<number, Admitted>();
    #working: Admitted | undefined;
    #arrivals = 0;

    constructor(load: Load) {
      super();
      this.#load = load;
    }

    /** The load of a run. It's a private field, so that the attendee's code can't read it. */
    static loadIn(world: Simulation): Load {
      return (world.machine('server').instance as YourServer).#load;
    }

    receive(received: unknown, from: ProcessId): void {
      const { request, tries, deadline } = received as Message & { type: 'request' };
      const { failing, failsBy } = this.#load.conditions;
      // A fault hits the share `failing` of all tries, and drops or refuses them before the attendee's code sees them.
      const isHit = failing > 0 && this.random() < failing;
      if (isHit && failsBy === 'timeout') return;
      const arrived = { id: ++this.#arrivals, arrivedAt: this.now(), deadline };
      if (!isHit && this.admit(arrived)) {
        this.#admitted.set(arrived.id, { request, tries, deadline, from });
        this.queue.push(arrived);
      } else this.send(from, { type: 'refused', request, tries });
      if (this.#working === undefined) this.#begin();
      const { current } = this.#load;
      current.queue = Math.max(current.queue, this.queue.length);
    }

    override timeout(timer: string): void {
      if (timer !== '#work') return super.timeout(timer);
      const { request, tries, deadline, from } = this.#working!;
      this.send(from, { type: 'reply', request, tries });
      const { current } = this.#load;
      current.replies++;
      if (this.now() > deadline) {
        current.late++;
        current.lateMs += this.now() - deadline;
      }
      this.#working = undefined;
      this.#begin();
    }

    /** Begins to work on the request that the attendee's `next` chooses. */
    #begin(): void {
      if (this.queue.length === 0) return;
      const chosen = this.next();
      if (!chosen) return checkIdle(this.queue, this.now(), workMs);
      this.#working = this.#admitted.get(chosen.id) ?? failNotWaiting(chosen);
      this.#admitted.delete(chosen.id);
      this.setTimer('#work', workMs);
    }
  }

  /** Admits every request, and works on them in order. */
  class CarelessServer extends YourServer {
    override start(): void {}

    override admit(): boolean {
      return true;
    }

    override next(): Request | undefined {
      return this.queue.shift();
    }
  }

  return { YourServer, CarelessServer };
}

/** Clients and one server of these classes. All count what happens in the same `load`. */
export function cluster(
  load: Load,
  client: ClientClass,
  server: ServerClass,
  clientIds: readonly ProcessId[] = ['client'],
) {
  return {
    processes: {
      ...Object.fromEntries(clientIds.map((id) => [id, () => new client(load)])),
      server: () => new server(load),
    },
    latencyMs: LATENCY_MS,
    maxEvents: MAX_EVENTS,
  };
}

/** Plans a new request of a client. */
export function requestAt(world: Simulation, ms: number, client = 'client'): void {
  world.callAt(ms, client, 'new request', (it) => (it as InstanceType<ClientClass>).makeRequest());
}
