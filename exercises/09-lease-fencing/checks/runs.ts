import {
  cover,
  covered,
  type Draw,
  type Exploration,
  faultPlans,
  given,
  type Happened,
  hangs,
  listOf,
  percentsOf,
  type Process,
  Puppet,
  type Situations,
  type Trace,
} from '#harness';
import { leaseMs, Ledger, type Message, Worker } from '../lease-fencing.ts';
import { cluster, FOREVER_MS, WORKERS, works, type World } from './cluster.ts';
import { judge, laws, type Past } from './laws.ts';
import { type Change, conflicts, Store } from './store.ts';

// ── Any workers, any network, any crashes ────────────────────────────────────────────────────────

interface Step {
  readonly atMs: number;
  readonly who: string;
  readonly forMs: number;
}

const steps = listOf(
  10,
  (draw: Draw): Step => ({
    atMs: draw.integer(0, 25) * 100,
    who: draw.pick([...WORKERS, ...WORKERS, 'store']),
    forMs: draw.pick([0, 1_000, 3_000]),
  }),
  ({ atMs, who, forMs }) =>
    who === 'store'
      ? `from ${atMs} ms on, the store says 409 twice`
      : `at ${atMs} ms ${who} begins to work, for ${forMs} ms`,
);

const troubled: Situations<Trace> = {
  'a lease was taken over': [5, (trace) => trace.all('note').some(isTakeover)],
};

const UNTIL_MS = 5_000;
const machines = ['store', 'ledger', ...WORKERS];

/** Requests get lost or arrive late, and machines stand still or crash. */
export const anyTrouble = given(
  faultPlans({
    processes: machines,
    kinds: ['lose', 'delay', 'slow', 'partition'],
    messagesPerLink: 20,
    untilMs: UNTIL_MS,
  }),
  faultPlans({
    processes: machines,
    kinds: ['pause', 'pause', 'crash', 'crash-mid-step', 'disk-loss', 'clock-offset'],
    crashes: 4,
    untilMs: UNTIL_MS,
  }),
  steps,
  (faults, more, todo) => {
    const world = cluster([...faults, ...more]);
    for (const { atMs, who, forMs } of todo) {
      if (who === 'store') world.callAt(atMs, who, 'is busy', conflicts(2));
      else world.callAt(atMs, who, 'wants to work', works(forMs));
    }
    cover(troubled, world.runFor(UNTIL_MS + 3 * leaseMs).trace);
    checkRun(world);
  },
);

/** While there's trouble, tokens only grow. After that, everybody's work gets done. */
function checkRun(world: World): void {
  judge(world.trace, 'tokens', 'holders', 'ledger')();
  world.runFor(LONGEST_MS);
  for (const id of WORKERS) {
    const last = world.trace.events.findLast(
      (event) =>
        event.process === id &&
        (event.kind === 'restart' ||
          event.kind === 'step' ||
          ('text' in event && event.text === 'done')),
    );
    if (last?.kind === 'step') hangs(world, id, `${id} never finished its work.`);
  }
}

/** Each worker may have to wait for the two others, and each time until a lease runs out. */
const LONGEST_MS = 20_000;

function isTakeover({ about }: { readonly about?: unknown }): boolean {
  const { lock, before } = about as Partial<Change>;
  return Boolean(lock?.holder && before?.holder) && lock?.holder !== before?.holder;
}

function isNext({ about }: { readonly about?: unknown }): boolean {
  const { lock } = about as Partial<Change>;
  return lock !== undefined && lock.holder !== 'anna' && lock.token > 1;
}

export const covers = percentsOf(troubled);

// ── Every order of events ────────────────────────────────────────────────────────────────────────

type Small = Exploration<Process<Message>, Past, 'note' | 'send' | 'deliver' | 'restart'>;

/**
 * A worker whose timers are all about the lease. Work that takes no time needs no timer. No message gets lost here, so
 * the ledger needn't be asked again. With those two timers, the budget would be used up before anything happens, and
 * there would be three times as many states.
 */
class Swift extends Worker {
  protected override setTimer(timer: string, ms: number): void {
    if (timer === 'work' && ms === 0) this.timeout(timer);
    else if (timer !== 'work' && timer !== 'ledger') super.setTimer(timer, ms);
  }
}

export const smallSystems = (): readonly Small[] => [
  ledgerWithTokens,
  // Both finish their work, and a lease runs out.
  workers(0, { timeouts: 1 }),
  // Nobody finishes, so two timers can run out.
  workers(FOREVER_MS, { timeouts: 2 }),
];

const watch: NonNullable<Small['watch']> = {
  kinds: ['note', 'send', 'deliver', 'restart'],
  start: {},
  next: (past, event: Happened, trace) => {
    if (event.kind === 'note' && isNext(event)) covered('a second worker got the lease');
    return laws.after(past, event, trace);
  },
};

function workers(ms: number, budgets: Pick<Small, 'timeouts'>): Small {
  const calls = [{ label: 'wants to work', act: works(ms) }];
  return {
    processes: { store: Store, ledger: Ledger },
    clients: { anna: Swift, ben: Swift },
    calls: { anna: calls, ben: calls },
    deepEnough: 19,
    firstStates: 40_000,
    ...budgets,
    watch,
  };
}

/** The ledger restarts twice, while two workers show it their tokens. */
const ledgerWithTokens: Small = {
  processes: { ledger: Ledger },
  clients: { anna: Puppet<Message>, ben: Puppet<Message> },
  calls: {
    anna: [shows({ type: 'read', token: 9 }), shows({ type: 'write', token: 9, balance: 1 })],
    ben: [shows({ type: 'read', token: 10 }), shows({ type: 'write', token: 10, balance: 2 })],
  },
  crashes: 2,
  deepEnough: 10,
  watch,
};

function shows(message: Message & { readonly token: number }) {
  return {
    label: `${message.type}s with ${message.token}`,
    act: (process: Process<Message>): void => {
      if (process instanceof Puppet) process.say('ledger', message);
    },
  };
}
