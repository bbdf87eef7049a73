// The systems for the model checker: the ledger with crashes, and two workers that compete for the lease.
// The search stops after `firstStates` states, but not before it has tried all runs of `deepEnough` steps.
import { covered, type Exploration, type Happened, type Process, StubPeer } from '#harness';
import { deferredWork } from '../../shared/deferred-work.ts';
import { Ledger, type Message, Worker } from '../lease-fencing.ts';
import { FOREVER_MS, GIVEN_TIMERS, works } from './cluster.ts';
import { initial, type LeaseProtocol, type Past } from './state.ts';
import { type Change, Store } from './store.ts';

type Small = Exploration<Process<Message>, Past, 'note' | 'send' | 'deliver' | 'crash'>;

/**
 * A worker whose timers are all about the lease. Work that takes no time needs no timer. No message gets lost here, so
 * the ledger needn't be asked again. With those two timers, the budget would be used up before anything happens, and
 * there would be three times as many states.
 */
class LeaseTimersWorker extends Worker {
  protected override setTimer(timer: string, ms: number): void {
    if (timer === 'work' && ms === 0) (this as Process<never>).timeout(timer);
    else if (timer !== 'work' && timer !== 'ledger') super.setTimer(timer, ms);
  }
}

export const smallSystems = (protocol: LeaseProtocol): readonly Small[] => [
  ledgerWithTokens(protocol),
  // Both finish their work, and a lease runs out.
  workers(protocol, 0, { timeouts: 1 }),
  // Neither finishes, so two timers can run out.
  workers(protocol, FOREVER_MS, { timeouts: 2 }),
];

/** Judges each event by the invariants, and reports coverage. */
function watch(protocol: LeaseProtocol): NonNullable<Small['watch']> {
  const judge = protocol.stateMonitor(['store', 'ledger']);
  return {
    kinds: ['note', 'send', 'deliver', 'crash'],
    start: initial(),
    next: (past, event: Happened, trace) => {
      if (event.kind === 'note' && isSecondLease(event)) covered('a second worker got the lease');
      return judge(past, event, trace);
    },
  };
}

/** anna and ben each have one task of so many ms. */
function workers(protocol: LeaseProtocol, ms: number, budgets: Pick<Small, 'timeouts'>): Small {
  const calls = [{ label: 'wants to work', act: works(ms) }];
  return {
    processes: { store: Store, ledger: Ledger },
    clients: { anna: LeaseTimersWorker, ben: LeaseTimersWorker },
    calls: { anna: calls, ben: calls },
    deepEnough: 19,
    firstStates: 40_000,
    deferredWork: {
      isDeferred: (timer, length) =>
        !GIVEN_TIMERS.includes(timer) && deferredWork.isDeferred(timer, length),
    },
    ...budgets,
    watch: watch(protocol),
  };
}

/** The ledger restarts twice, while two workers show it the tokens 9 and 10, which are out of order as text. */
const ledgerWithTokens = (protocol: LeaseProtocol): Small => ({
  processes: { ledger: Ledger },
  clients: { anna: StubPeer<Message>, ben: StubPeer<Message> },
  calls: {
    anna: [shows({ type: 'read', token: 9 }), shows({ type: 'write', token: 9, balance: 1 })],
    ben: [shows({ type: 'read', token: 10 }), shows({ type: 'write', token: 10, balance: 2 })],
  },
  crashes: 2,
  deepEnough: 10,
  deferredWork,
  watch: watch(protocol),
});

/** A call in which a stub worker sends the ledger this request. */
function shows(message: Message & { readonly token: number }) {
  return {
    label: `${message.type}s with ${message.token}`,
    act: (process: Process<Message>): void => {
      if (process instanceof StubPeer) process.say('ledger', message);
    },
  };
}

function isSecondLease({ about }: { readonly about?: unknown }): boolean {
  const { lock } = about as Partial<Change>;
  return lock !== undefined && lock.holder !== 'anna' && lock.token > 1;
}
