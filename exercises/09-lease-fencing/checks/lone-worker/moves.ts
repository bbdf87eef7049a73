// The moves of a run with one real worker, anna. Her rivals aren't processes: moves write their leases straight into
// the store. A monitor checks her deadlines whenever time passes.
import { type Process, restarts, simulate, type TraceEvent } from '#harness';
import { isRunning } from '../../../shared/timers.ts';
import { LARGE } from '../../../shared/variants.ts';
import { answerMs, leaseMs, Ledger, type Lock, type Message, Worker } from '../../lease-fencing.ts';
import { FOREVER_MS, HOUR_MS, messages, works, type World } from '../cluster.ts';
import { type Change, conflicts, etagOf, Store } from '../store.ts';
import { awaitDeferredWork } from '../deferred-work.ts';
import type { Limits } from '../limits.ts';
import type { LeaseProtocol } from '../state.ts';
import { Monitor } from './monitor.ts';

/** A little more than anna's longest deadline, which is three leases. */
const FINAL_WAIT_MS = 3.2 * leaseMs;
/** Half of all random moves have an `ms` below this. A move that needs one more random choice compares the two. */
const COIN_FLIP_MS = 300;
/** A pause usually just outlasts anna's lease. */
const USUAL_PAUSE_LEASES = 1.1;
/** The lengths of a short and a long pause, by the move's `n`. */
const PAUSE_LEASES_BY_N: Readonly<Record<number, number>> = { 2: 0.5, 12: 4 };
/** With this `n`, no rival takes the lease during a pause. */
const N_WITHOUT_RIVAL = 6;
/** With this `n`, the rival gives the lease up again before the pause ends. */
const N_RIVAL_GIVES_UP = 3;

/** The details of a move. */
interface Details {
  /** How often a fault strikes, or which form a move takes. Random walks mostly draw 1, 2 or 3, and sometimes 6 or 12. */
  readonly n: number;
  /** The time until the next move. */
  readonly ms: number;
}

export type Move = Details & { readonly does: keyof Walk['moves'] };

/** Moves that belong together. A walk is a list of such scenes. */
export type Scene = readonly Move['does'][];

/** A very long run: the scene `first`, many `rounds` of `again`, and then `last`. */
export type Life = Readonly<Record<'first' | 'again' | 'last', Scene>> & {
  readonly rounds?: number;
};

/** One run of anna, the store and the ledger. Her clock is ahead by `clockMs`. */
export class Walk {
  readonly #world: World;
  readonly #monitor: Monitor;
  readonly #latencyMs: number;
  /** The last `until` that a rival wrote. */
  #until = 0;

  constructor(protocol: LeaseProtocol, latencyMs: number, clockMs: number, limits?: Limits) {
    this.#latencyMs = latencyMs;
    this.#world = simulate<Process<never>>({
      latencyMs,
      processes: { store: Store, ledger: Ledger },
      clients: { anna: Worker },
      messages,
    }).boot();
    if (clockMs > 0) this.#world.stepClock('anna', clockMs);
    this.#monitor = new Monitor(protocol, this.#world, limits);
  }

  /** Plays moves with their time in between, and then waits until her last deadline has passed. */
  play(moves: readonly Move[]): void {
    for (const move of moves) if (this.moves[move.does](move) !== false) this.#passTime(move.ms);
    this.#passTime(FINAL_WAIT_MS);
  }

  /** Plays a very long run. `setback` words its rounds, for the sentence of a failure. */
  playLife(setback: string, { first, again, last, rounds = LARGE.setbacks }: Life): void {
    this.playScene(first);
    for (let times = 1; times <= rounds && this.#world.trace.length < MAX_EVENTS; times++) {
      // Every fourth round has a burst: a back-off that grows in small steps only shows after more failures than rounds.
      this.playScene(again, times % 4 === 1 ? FAILURES_IN_BURST : 1);
      if (times > 1)
        this.#monitor.earlier = ` In ${times} earlier rounds of this run, anna ${setback}.`;
    }
    this.playScene(last);
  }

  /** Plays moves without time in between. A fault that stands right before 'works' strikes `failures` times in a row. */
  playScene(scene: Scene, failures = 1): void {
    for (const [i, does] of scene.entries()) {
      this.moves[does]({ n: scene[i + 1] === 'works' ? failures : 1, ms: 0 });
      this.#monitor.check();
    }
  }

  /** All moves, by name. After a move that returns false, no time passes: it's impossible now, or it only leads up to the next move. */
  readonly moves = {
    works: () =>
      this.#monitor.anna.task.is !== 'working' &&
      this.#world.call('anna', 'wants to work', works(FOREVER_MS)),
    // A rival renews while her first GET is on its way, so the lock is younger than her request.
    'looks slowly': () => {
      this.#world.slow('anna', 'store', SLOW_MS);
      this.moves.works();
      this.#world.slow('anna', 'store', -SLOW_MS);
      this.#passTime(SLOW_MS);
      this.moves['rival renews']();
    },
    // Time passes until her next PUT is on its way, or the answer to her next GET.
    puts: () => this.#waitFor('send', 'PUT'),
    looks: () => this.#rivalsLock() !== undefined && this.#waitFor('deliver', 'GET'),
    // She writes the lock once more, and is at work. The obligations say when that takes too long.
    'gets through': () => {
      const { trace, nowMs } = this.#world;
      const hasIt = () => {
        const { worker, at = 0 } = this.#monitor.past['lock'] ?? {};
        return worker === 'anna' && at > nowMs && isRunning(trace, 'anna', 'work');
      };
      while (!hasIt() && this.#world.nowMs < nowMs + 5 * leaseMs) this.#passTime(TICK_MS);
      return false;
    },
    // Like 'gets through', and then the store's answer has time to reach her.
    'gets it': () => {
      this.moves['gets through']();
      this.#passTime(answerMs + TICK_MS);
    },
    finishes: () => {
      if (!isRunning(this.#world.trace, 'anna', 'work')) return false;
      this.#world.fire('anna', 'work').runFor(GIVE_UP_MS);
      awaitDeferredWork(this.#world, 'anna', (ms) => this.#world.runFor(ms));
      return true;
    },
    // Time passes until her timer 'renew' has run out, so the next move meets whatever she has put off there.
    'renewal is due': () => {
      const { trace, nowMs } = this.#world;
      const isDue = () =>
        trace.all('timeout').some(({ timer, at }) => timer === 'renew' && at > nowMs);
      while (!isDue() && this.#world.nowMs < nowMs + leaseMs) this.#passTime(1);
    },
    // She gets the next task as soon as the ledger has answered, before the store has. That excuses a slow start.
    'finishes, and works at once': () => {
      if (!isRunning(this.#world.trace, 'anna', 'work')) return;
      this.#monitor.faults.add('paused', this.#world.nowMs);
      this.#world.fire('anna', 'work');
      this.#passTime(2 * this.#latencyMs);
      this.moves.works();
    },
    restarts: ({ n }: Details) => {
      restarts(this.#world, 'anna', { restartsTwice: n === 2 });
      // A request from before may still be on its way.
      this.#passTime(GIVE_UP_MS);
    },
    waits: () => this.#passTime(leaseMs),
    'waits a bit': () => this.#passTime(0.9 * leaseMs),
    // `n` chooses the length of the pause, and whether a rival takes the lease meanwhile, and gives it up again.
    pauses: (move: Details) => {
      const ms = (PAUSE_LEASES_BY_N[move.n] ?? USUAL_PAUSE_LEASES) * leaseMs;
      this.#monitor.faults.add('paused', this.#world.nowMs + ms);
      this.#world.pause('anna');
      this.#passTime(ms);
      if (move.n !== N_WITHOUT_RIVAL) this.moves['rival takes'](move);
      if (move.n === N_RIVAL_GIVES_UP) this.moves['rival gives up'](move);
      this.#world.resume('anna');
    },
    'pauses, then gets a 409': (move: Details) => {
      this.moves.conflicts({ ...move, n: 1 });
      this.moves.pauses(move);
    },
    // Only if the lock is free, or hasn't been written for a whole lease.
    'rival takes': (move: Details) => {
      const { worker, at = 0 } = this.#monitor.past['lock'] ?? {};
      return (!worker || this.#world.nowMs - at >= leaseMs) && this.#takeAsRival(move);
    },
    // At the first moment at which the ETag has been the same for a lease.
    'rival takes over': (move: Details) => {
      const dueMs = () => this.#changedMs() + leaseMs;
      this.#passTime(dueMs() - this.#world.nowMs);
      return this.#world.nowMs >= dueMs() && this.#takeAsRival(move);
    },
    'rival renews': () => {
      const lock = this.#rivalsLock();
      return (
        lock !== undefined &&
        this.#writeLock({
          ...lock,
          until: lock.until + this.#world.nowMs - this.#monitor.past['lock']!.at!,
        })
      );
    },
    // `n` chooses the token and the `until` of the free lock. The lesson allows any.
    'rival gives up': ({ n }: Details) => {
      const lock = this.#rivalsLock();
      if (lock === undefined) return false;
      const [token, until] = [lock.token + (n > 3 ? n : 0), [lock.until, 0, -1][n - 1] ?? 0];
      return this.#writeLock({ holder: '', token, until }, lock.holder);
    },
    // The store answers the next `n` PUTs with 409.
    conflicts: ({ n }: Details) => this.#world.call('store', 'is busy', conflicts(n)),
    'conflicts for a lease': () => {
      this.#world.call('store', 'is busy', conflicts(Infinity));
      this.#passTime(leaseMs + answerMs);
      this.#world.call('store', 'has recovered', conflicts(0));
    },
    // Time passes until her next request. It stays on its way, like all later ones, until one of the next three moves.
    'request is held': () => {
      const world = this.#world.hold('anna', 'store');
      const endMs = world.nowMs + 3 * leaseMs;
      while (!world.holds('anna', 'store') && world.nowMs < endMs) this.#passTime(this.#latencyMs);
      this.#monitor.faults.add('paused', world.nowMs);
    },
    'it gets lost': () => {
      if (this.#world.holds('anna', 'store')) this.#world.lose('anna', 'store');
      this.moves['they arrive']();
    },
    'the last arrives first': () => {
      const last = this.#world.held('anna', 'store').at(-1);
      if (last) this.#world.deliver('anna', 'store', (each: unknown) => each === last);
      this.moves['they arrive']();
    },
    'they arrive': () => {
      this.#monitor.faults.add('failed', this.#world.nowMs);
      this.#world.release('anna', 'store');
    },
    'loses requests': (move: Details) => this.#loseMessages('anna', 'store', move),
    'loses answers': (move: Details) => this.#loseMessages('store', 'anna', move),
    // Loses as many requests as can time out within two leases.
    outage: ({ ms }: Details) =>
      this.#loseMessages('anna', 'store', { n: (2 * leaseMs) / answerMs, ms }),
    // Outlasts a limit on her retries. The time passes in this move.
    'long outage': () => {
      this.#loseMessages('anna', 'store', { n: LONG_OUTAGE_REQUESTS, ms: COIN_FLIP_MS });
      this.#passTime(LONG_OUTAGE_REQUESTS * answerMs);
    },
    // The same for a store that can still be read, so that a GET between her retries gets its answer.
    'long outage of PUTs': () => {
      const world = this.#world.hold('anna', 'store');
      const endMs = world.nowMs + 2 * LONG_OUTAGE_REQUESTS * answerMs;
      for (let lost = 0; lost < LONG_OUTAGE_REQUESTS && world.nowMs < endMs;) {
        this.#passTime(TICK_MS / 2);
        for (const { type } of world.held('anna', 'store') as readonly Message[]) {
          if (type === 'GET') world.deliver('anna', 'store');
          else {
            world.lose('anna', 'store');
            lost++;
          }
        }
      }
      this.moves['they arrive']();
    },
    'slow requests': (move: Details) => this.#slowLink('anna', 'store', move),
    'slow answers': (move: Details) => this.#slowLink('store', 'anna', move),
  };

  /** Lets time pass until a request of this type is sent or delivered, but for at most three leases. */
  #waitFor(kind: 'send' | 'deliver', type: Message['type']): false {
    const { trace } = this.#world;
    const isIt = (event: TraceEvent) =>
      event.kind === kind && (event.message as Message).type === type;
    for (let ms = 0; ms < 3 * leaseMs; ms += this.#latencyMs) {
      const { length } = trace;
      this.#world.runFor(this.#latencyMs);
      if (trace.length === length) continue;
      this.#monitor.check();
      if (trace.events.slice(length).some(isIt)) break;
    }
    return false;
  }

  /** When the ETag last changed. After a fault, it's the last write: right code may have written the same again. */
  #changedMs(): number {
    const writes = this.#world.trace.all('note').filter(({ process }) => process === 'store');
    const isNew = ({ lock, before }: Change) => etagOf(lock) !== etagOf(before);
    const hadFault = this.#monitor.faults.anySince(0);
    return writes.findLast(({ about }) => hadFault || isNew(about as Change))?.at ?? -Infinity;
  }

  /** Writes a new lease of ben or cara into the lock. Its token is the next one, or far higher if `n` is large. */
  #takeAsRival({ n, ms }: Details): void {
    const { lock, newest } = this.#monitor.past;
    const { nowMs } = this.#world;
    const token = Math.max(lock?.token ?? 0, newest?.token ?? 0) + (n > 3 ? 8 * n : 1);
    // Its clock may show anything, even the time that the last rival wrote.
    const until = [nowMs + leaseMs, this.#until, nowMs + 2 * HOUR_MS][(n - 1) % 4] ?? 0;
    this.#writeLock({ holder: ms < COIN_FLIP_MS ? 'ben' : 'cara', token, until });
  }

  /** The lock, if a rival has it. */
  #rivalsLock(): Lock | undefined {
    const { worker: holder = '', token = 0 } = this.#monitor.past['lock'] ?? {};
    return holder === '' || holder === 'anna' ? undefined : { holder, token, until: this.#until };
  }

  #writeLock(lock: Lock, by = lock.holder): void {
    this.#until = lock.until;
    this.#world.call('store', `gets a PUT from ${by}`, (store) => {
      if (store instanceof Store) store.change(lock, by);
    });
    this.#monitor.check();
  }

  /** Loses the next messages on a link. One may get through first, such as the GET before a PUT. */
  #loseMessages(from: string, to: string, { n, ms }: Details): void {
    const sent = this.#world.trace
      .all('send')
      .filter((each) => each.process === from && each.to === to);
    const first = sent.length + (ms < COIN_FLIP_MS ? 2 : 1);
    for (let nth = first; nth < first + n; nth++)
      this.#world.setFate(from, to, nth, { lose: true });
  }

  /** For a while, messages on a link arrive just in time, or long after later ones. */
  #slowLink(from: string, to: string, { n }: Details): void {
    const world = this.#world;
    const [byMs, forMs] = n === 1 ? [SLOW_MS, leaseMs] : [150 * n, leaseMs / 2];
    const endMs = world.nowMs + forMs;
    world.slow(from, to, byMs).faultAt(endMs, () => world.slow(from, to, -byMs));
    for (const kind of ['failed', 'paused'] as const)
      this.#monitor.faults.add(kind, endMs + byMs + GIVE_UP_MS);
  }

  #passTime(ms: number): void {
    for (let left = ms; left > 0; left -= TICK_MS) {
      this.#world.runFor(Math.min(left, TICK_MS));
      this.#monitor.check();
    }
  }
}

/** Failures in a row. Only after a single one does the lesson demand the lease within its length. */
const FAILURES_IN_BURST = 6;
/** More than the 100 retries that code may allow itself. The lesson states this bound. */
const LONG_OUTAGE_REQUESTS = 120;
/** A life ends sooner for a worker that looks very often, whose run would take too long. */
const MAX_EVENTS = 30_000;
/** How often the limits are checked. */
const TICK_MS = 50;
/** Time to write to the ledger, and then to the store. */
const GIVE_UP_MS = 40;
/** A delay after which an answer is still in time. */
const SLOW_MS = 75;
