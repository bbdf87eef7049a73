import {
  cover,
  covered,
  type Exploration,
  type FaultPlan,
  type Happened,
  percentsOf,
  type Process,
  Puppet,
  type Situations,
  type Trace,
  type Violation,
} from '#harness';
import { leaseMs, Ledger, type Message, Worker } from '../lease-fencing.ts';
import { cluster, FOREVER_MS, WORKERS, works, type World } from './cluster.ts';
import { laws, type Past } from './laws.ts';
import { type Change, conflicts, Store } from './store.ts';

// ── Any workers, any network, any crashes ────────────────────────────────────────────────────────

interface Step {
  readonly atMs: number;
  readonly who: string;
  readonly forMs: number;
}

export const inWords = ({ atMs, who, forMs }: Step) =>
  who === 'store'
    ? `from ${atMs} ms on, the store says 409 twice`
    : `at ${atMs} ms ${who} begins to work, for ${forMs} ms`;

const troubled: Situations<Trace> = {
  'a lease was taken over': [5, (trace) => trace.all('note').some(isTakeover)],
};

/** The faults end then. */
export const TROUBLE_MS = 5_000;
/** Each worker may have to wait for the two others, and each time until a lease runs out. */
const CALM_MS = 23 * leaseMs;

/** Three workers, the store and the ledger get through these faults, and then have time to finish. */
export function inOffice(generated: {
  network: FaultPlan;
  machines: FaultPlan;
  tasks: readonly Step[];
}): World {
  const world = cluster([...generated.network, ...generated.machines]);
  for (const { atMs, who, forMs } of generated.tasks) {
    if (who === 'store') world.callAt(atMs, who, 'is busy', conflicts(2));
    else world.callAt(atMs, who, 'wants to work', works(forMs));
  }
  cover(troubled, world.runFor(TROUBLE_MS + CALM_MS).trace);
  return world;
}

/** Each task is done, unless its worker has crashed and forgotten it. */
export function allWorkIsDone({ trace }: World): Violation {
  for (const id of WORKERS) {
    const own = trace.events.filter(({ process }) => process === id);
    const began = own.findLastIndex(({ kind }) => kind === 'step');
    const ended = own.findLastIndex(
      (event) => event.kind === 'restart' || (event.kind === 'note' && event.text === 'done'),
    );
    if (began > ended) return [`${id} never finished its work.`, own.at(-1)];
  }
}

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
