import {
  type Draw,
  isRunning,
  LARGE,
  type Process,
  restarts,
  simulate,
  type TraceEvent,
  walks,
} from '#harness';
import { answerMs, leaseMs, Ledger, type Lock, type Message, Worker } from '../lease-fencing.ts';
import { FOREVER_MS, HOUR_MS, messages, works, type World } from './cluster.ts';
import { type Change, conflicts, etagOf, Store } from './store.ts';
import type { LeaseInvariants } from './invariants.ts';
import { Monitor } from './monitor.ts';

/** The details of a move. */
interface Details {
  /** How often, or which of a few ways. From 1 up. */
  readonly n: number;
  /** The time until the next move. */
  readonly ms: number;
}

type Move = Details & { readonly does: keyof Walk['moves'] };

/** Moves that belong together. A walk is a list of such scenes. */
type Scene = readonly Move['does'][];

const AT_WORK: Scene = ['works', 'gets it'];
const WAITING: Scene = ['rival takes', 'works'];

const SCENES = {
  rivals: [
    ['restarts', 'waits', 'rival takes', 'works', 'rival renews'],
    ['rival renews', 'rival renews', 'rival renews'],
    ['rival takes', 'works'],
    ['looks', 'rival renews', 'waits', 'waits'],
    [...AT_WORK, 'waits', 'restarts', 'rival takes over', 'works', 'rival takes over'],
    ['rival gives up', 'rival takes'],
    ['rival gives up', 'works'],
    ['waits'],
  ],
  tasks: [
    ['finishes', 'works'],
    ['finishes', 'rival takes', 'looks slowly'],
    ['finishes', 'works', 'puts', 'rival takes'],
    ['puts', 'finishes', 'works'],
    ['finishes', 'rival takes', 'works'],
    ['finishes', 'rival takes', 'rival gives up', 'works'],
  ],
  failures: [
    ['conflicts', 'waits'],
    ['finishes', 'conflicts', 'works'],
    ['conflicts', 'finishes', 'works'],
    ['loses requests'],
    ['loses answers'],
    ['finishes', 'loses requests', 'works'],
    ['finishes', 'loses answers', 'works'],
    ['outage', 'gets through', 'finishes', 'works'],
    ['finishes', 'outage', 'works', 'gets through', 'finishes', 'works'],
    ['slow requests'],
    ['slow answers'],
    ['restarts', 'works'],
  ],
  pauses: [
    ['pauses'],
    ['puts', 'pauses'],
    ['finishes', 'works', 'puts', 'pauses'],
    ['finishes', ...WAITING, 'looks', 'pauses'],
    ['pauses', 'finishes', 'works'],
    ['pauses', 'rival renews', 'rival renews'],
    [...AT_WORK, 'pauses, then gets a 409', 'finishes', 'works'],
    ['loses answers', 'pauses'],
    ['works', 'waits', 'loses requests', 'pauses', 'finishes'],
  ],
} as const satisfies Record<string, readonly Scene[]>;

/** Anna works again and again, next to rivals that write anything into the lock that the brief allows. */
export function loneWorker(
  invariants: LeaseInvariants,
  count: number,
  ...kinds: readonly (keyof typeof SCENES)[]
): () => void {
  const scenes = kinds.flatMap((kind): readonly Scene[] => SCENES[kind]);
  const movesOf = (draw: Draw): readonly Move[] => {
    const drawn = Array.from({ length: draw.pick([5, 10, 30]) }, () => draw.pick(scenes)).flat();
    return [draw.pick(['works', 'rival takes'] as const), 'works' as const, ...drawn].map(
      (does) => ({
        does,
        n: draw.pick([1, 1, 1, 2, 2, 3, 3, 6, 12]),
        ms: draw.pick([1, 15, 50, 120, 300, 300, 600, 950]),
      }),
    );
  };
  return () =>
    walks(count, movesOf, (moves, nth) =>
      new Walk(invariants, nth % 2 === 0 ? 10 : 1, nth % 3 === 2 ? HOUR_MS : 0).play(moves),
    );
}

/** The end of her work, of her lease or of a rival's lease comes while a request is under way. */
const OVERLAPS: readonly Scene[] = [
  [...AT_WORK, 'request is held', 'it gets lost', 'finishes'],
  [...AT_WORK, 'request is held', 'finishes', 'they arrive'],
  [...AT_WORK, 'request is held', 'finishes', 'the last arrives first'],
  [...AT_WORK, 'request is held', 'finishes', 'conflicts', 'they arrive'],
  [...AT_WORK, 'request is held', 'finishes', 'works', 'the last arrives first'],
  [...AT_WORK, 'request is held', 'waits', 'they arrive'],
  [...AT_WORK, 'request is held', 'rival takes over', 'they arrive'],
  [...AT_WORK, 'request is held', 'waits', 'finishes', 'they arrive'],
  [...AT_WORK, 'conflicts for a lease'],
  [...WAITING, 'request is held', 'waits', 'rival renews', 'they arrive'],
  [...WAITING, 'puts', 'rival renews'],
  [...WAITING, 'puts', 'rival gives up'],
];

/** After each overlap, she still has to take the lease, keep it and give it up. */
export function duringRequests(invariants: LeaseInvariants): () => void {
  const afterwards: Scene = ['waits a bit', ...AT_WORK, 'waits', 'finishes', 'waits a bit'];
  return () => {
    for (const scene of OVERLAPS) new Walk(invariants, 10, 0).act([...scene, ...afterwards]);
  };
}

/** `again` happens many times. */
type Life = Readonly<Record<'first' | 'again' | 'last', Scene>> & { readonly rounds?: number };

/** After a renewal right behind her look, she needs two more looks. */
const LONGEST_WAIT: Scene = ['looks', 'rival renews', 'gets it'];
const BOTH_LIMITS: Scene = ['finishes', ...WAITING, ...LONGEST_WAIT, 'finishes', ...AT_WORK];

/** A request fails when she takes the lease, and another one when she renews it. */
const CONFLICTS: Scene = ['finishes', 'conflicts', ...AT_WORK, 'conflicts', 'gets it'];
const SILENCES: Scene = ['finishes', 'loses requests', ...AT_WORK, 'loses answers', 'gets it'];
const ALL_LIMITS: Scene = [...BOTH_LIMITS, ...CONFLICTS, ...SILENCES];

/** By what happens to anna in each round. */
const LIVES = {
  'had to wait for a holder that renewed': {
    first: WAITING,
    again: ['waits a bit', 'rival renews'],
    last: LONGEST_WAIT,
    rounds: 300,
  },
  'lost a race for the lock': {
    first: WAITING,
    again: ['puts', 'rival takes'],
    last: LONGEST_WAIT,
  },
  'lost its lease in a pause': { first: AT_WORK, again: ['pauses', 'gets it'], last: ALL_LIMITS },
  'got a 409': { first: AT_WORK, again: CONFLICTS, last: ALL_LIMITS },
  'got no answer': { first: AT_WORK, again: SILENCES, last: ALL_LIMITS },
} as const satisfies Record<string, Life>;

/** The limits hold after any number of setbacks, so a back-off has to shrink again, and a budget has to refill. */
export function longLife(invariants: LeaseInvariants, setback: keyof typeof LIVES): () => void {
  return () => new Walk(invariants, 10, LARGE.clockMs).live(setback, LIVES[setback]);
}

class Walk {
  readonly #world: World;
  readonly #monitor: Monitor;
  readonly #latencyMs: number;
  /** The last `until` that a rival wrote. */
  #until = 0;

  constructor(invariants: LeaseInvariants, latencyMs: number, clockMs: number) {
    this.#latencyMs = latencyMs;
    this.#world = simulate<Process<Message>>({
      latencyMs,
      processes: { store: Store, ledger: Ledger },
      clients: { anna: Worker },
      messages,
    }).boot();
    if (clockMs > 0) this.#world.stepClock('anna', clockMs);
    this.#monitor = new Monitor(invariants, this.#world);
  }

  play(moves: readonly Move[]): void {
    for (const move of moves) if (this.moves[move.does](move) !== false) this.#pass(move.ms);
    this.#pass(3.2 * leaseMs);
  }

  live(setback: string, { first, again, last, rounds = LARGE.setbacks }: Life): void {
    this.act(first);
    for (let times = 1; times <= rounds && this.#world.trace.length < MAX_EVENTS; times++) {
      // A back-off that grows in small steps needs more failures than there are rounds.
      this.act(again, times % 4 === 1 ? BURST : 1);
      if (times > 1)
        this.#monitor.earlier = ` In ${times} earlier rounds of this run, anna ${setback}.`;
    }
    this.act(last);
  }

  /** Plays moves without time in between. While she takes the lease, so many `failures` come in a row. */
  act(scene: Scene, failures = 1): void {
    for (const [i, does] of scene.entries()) {
      this.moves[does]({ n: scene[i + 1] === 'works' ? failures : 1, ms: 0 });
      this.#monitor.check();
    }
  }

  /** After one that returns false, no time passes: it's impossible now, or it only leads up to the next move. */
  readonly moves = {
    works: () =>
      this.#monitor.anna.task.is !== 'working' &&
      this.#world.call('anna', 'wants to work', works(FOREVER_MS)),
    // A rival renews while her first GET is on its way, so the lock is younger than her request.
    'looks slowly': () => {
      this.#world.slow('anna', 'store', SLOW_MS);
      this.moves.works();
      this.#world.slow('anna', 'store', -SLOW_MS);
      this.#pass(SLOW_MS);
      this.moves['rival renews']();
    },
    // Time passes until her next PUT is on its way, or the answer to her next GET.
    puts: () => this.#waitsFor('send', 'PUT'),
    looks: () => this.#rivals() !== undefined && this.#waitsFor('deliver', 'GET'),
    // She writes the lock once more, and is at work. The obligations say when that takes too long.
    'gets through': () => {
      const { trace, nowMs } = this.#world;
      const hasIt = () => {
        const { worker, at = 0 } = this.#monitor.past['lock'] ?? {};
        return worker === 'anna' && at > nowMs && isRunning(trace, 'anna', 'work');
      };
      while (!hasIt() && this.#world.nowMs < nowMs + 5 * leaseMs) this.#pass(TICK_MS);
      return false;
    },
    'gets it': () => {
      this.moves['gets through']();
      this.#pass(answerMs + TICK_MS);
    },
    finishes: () =>
      isRunning(this.#world.trace, 'anna', 'work') &&
      this.#world.fire('anna', 'work').runFor(GIVE_UP_MS),
    restarts: ({ n }: Details) => {
      restarts(this.#world, 'anna', { restartsTwice: n === 2 });
      // A request from before may still be on its way.
      this.#pass(GIVE_UP_MS);
    },
    waits: () => this.#pass(leaseMs),
    'waits a bit': () => this.#pass(0.9 * leaseMs),
    pauses: (move: Details) => {
      const ms = ({ 2: 0.5, 12: 4 }[move.n] ?? 1.1) * leaseMs;
      this.#monitor.faults.add('paused', this.#world.nowMs + ms);
      this.#world.pause('anna');
      this.#pass(ms);
      if (move.n !== 6) this.moves['rival takes'](move);
      if (move.n === 3) this.moves['rival gives up'](move);
      this.#world.resume('anna');
    },
    'pauses, then gets a 409': (move: Details) => {
      this.moves.conflicts({ ...move, n: 1 });
      this.moves.pauses(move);
    },
    'rival takes': (move: Details) => {
      const { worker, at = 0 } = this.#monitor.past['lock'] ?? {};
      return (!worker || this.#world.nowMs - at >= leaseMs) && this.#rivalTakes(move);
    },
    // At the first moment at which the ETag has been the same for a lease.
    'rival takes over': (move: Details) => {
      const dueMs = () => this.#changedMs() + leaseMs;
      this.#pass(dueMs() - this.#world.nowMs);
      return this.#world.nowMs >= dueMs() && this.#rivalTakes(move);
    },
    'rival renews': () => {
      const lock = this.#rivals();
      return (
        lock !== undefined &&
        this.#writes({
          ...lock,
          until: lock.until + this.#world.nowMs - this.#monitor.past['lock']!.at!,
        })
      );
    },
    'rival gives up': ({ n }: Details) => {
      const lock = this.#rivals();
      if (lock === undefined) return false;
      const [token, until] = [lock.token + (n > 3 ? n : 0), [lock.until, 0, -1][n - 1] ?? 0];
      return this.#writes({ holder: '', token, until }, lock.holder);
    },
    conflicts: ({ n }: Details) => this.#world.call('store', 'is busy', conflicts(n)),
    'conflicts for a lease': () => {
      this.#world.call('store', 'is busy', conflicts(Infinity));
      this.#pass(leaseMs + answerMs);
      this.#world.call('store', 'has recovered', conflicts(0));
    },
    // Time passes until her next request. It stays on its way, like all later ones, until one of the next three moves.
    'request is held': () => {
      const world = this.#world.hold('anna', 'store');
      const endMs = world.nowMs + 3 * leaseMs;
      while (!world.holds('anna', 'store') && world.nowMs < endMs) this.#pass(this.#latencyMs);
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
    'loses requests': (move: Details) => this.#loses('anna', 'store', move),
    'loses answers': (move: Details) => this.#loses('store', 'anna', move),
    outage: ({ ms }: Details) => this.#loses('anna', 'store', { n: (2 * leaseMs) / answerMs, ms }),
    'slow requests': (move: Details) => this.#slows('anna', 'store', move),
    'slow answers': (move: Details) => this.#slows('store', 'anna', move),
  };

  /** Stops within one latency after such a request, if there's one in time. */
  #waitsFor(kind: 'send' | 'deliver', type: Message['type']): false {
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

  #rivalTakes({ n, ms }: Details): void {
    const { lock, newest } = this.#monitor.past;
    const { nowMs } = this.#world;
    const token = Math.max(lock?.token ?? 0, newest?.token ?? 0) + (n > 3 ? 8 * n : 1);
    // Its clock may show anything, even the time that the last rival wrote.
    const until = [nowMs + leaseMs, this.#until, nowMs + 2 * HOUR_MS][(n - 1) % 4] ?? 0;
    this.#writes({ holder: ms < 300 ? 'ben' : 'cara', token, until });
  }

  /** The lock, if a rival has it. */
  #rivals(): Lock | undefined {
    const { worker: holder = '', token = 0 } = this.#monitor.past['lock'] ?? {};
    return holder === '' || holder === 'anna' ? undefined : { holder, token, until: this.#until };
  }

  #writes(lock: Lock, by = lock.holder): void {
    this.#until = lock.until;
    this.#world.call('store', `gets a PUT from ${by}`, (store) => {
      if (store instanceof Store) store.change(lock, by);
    });
    this.#monitor.check();
  }

  /** Loses the next messages on a link. One may get through first, such as the GET before a PUT. */
  #loses(from: string, to: string, { n, ms }: Details): void {
    const sent = this.#world.trace
      .all('send')
      .filter((each) => each.process === from && each.to === to);
    const first = sent.length + (ms < 300 ? 2 : 1);
    for (let nth = first; nth < first + n; nth++)
      this.#world.setFate(from, to, nth, { lose: true });
  }

  /** For a while, messages on a link arrive just in time, or long after later ones. */
  #slows(from: string, to: string, { n }: Details): void {
    const world = this.#world;
    const [byMs, forMs] = n === 1 ? [SLOW_MS, leaseMs] : [150 * n, leaseMs / 2];
    const endMs = world.nowMs + forMs;
    world.slow(from, to, byMs).faultAt(endMs, () => world.slow(from, to, -byMs));
    for (const kind of ['failed', 'paused'] as const)
      this.#monitor.faults.add(kind, endMs + byMs + GIVE_UP_MS);
  }

  #pass(ms: number): void {
    for (let left = ms; left > 0; left -= TICK_MS) {
      this.#world.runFor(Math.min(left, TICK_MS));
      this.#monitor.check();
    }
  }
}

/** Failures in a row. Only after a single one does the brief demand the lease within its length. */
const BURST = 6;
/** A life ends sooner for a worker that looks very often, whose run would take too long. */
const MAX_EVENTS = 30_000;
/** How often the limits are checked. */
const TICK_MS = 50;
/** Time to write to the ledger, and then to the store. */
const GIVE_UP_MS = 40;
/** A delay after which an answer is still in time. */
const SLOW_MS = 75;
