import { covered, type Exploration, type Happened, type ProcessId } from '#harness';
import { Acceptor, type Message, Proposer, type Value } from '../single-value-paxos.ts';
import { asks, ballotOf, cluster, isOf, proposers, request } from './cluster.ts';
import { lawsFor, learnedIn, type Past, wish } from './laws.ts';

/** Ballots rise from p1 to p3, but the values don't, and one of them is falsy. */
const WANTED = { p1: 'y', p2: 0, p3: 'x' } as const;

type Small = Exploration<Acceptor | Proposer, Past, 'send' | 'note'>;

/** Systems of three acceptors, with the events that may happen in each. With our solution, the search ends. */
export const smallSystems = (): readonly Small[] => [
  small(1, { copies: 2 }),
  small(1, { timeouts: 1 }),
  small(2),
  small(2, { loses: 1 }),
  small(2, { copies: 1 }),
  small(2, { crashes: 2 }),
  small(2, { timeouts: 1, deepEnough: 17, processes: { a1: Apart, a2: Apart, a3: Apart } }),
  small(3),
];

/** One, two or three proposers are each asked once, at any moment. */
function small(n: 1 | 2 | 3, budgets: Partial<Small> = {}): Small {
  const ids = proposers.slice(0, n);
  const laws = lawsFor(3);
  const isLarge = n === 3 || (n === 2 && Object.keys(budgets).length > 0);
  const isWaiting = ballotOf(asks(cluster(1).hold(), 'p1', 'x').runFor(0), 'p1') === undefined;
  return {
    processes: { a1: Acceptor, a2: Acceptor, a3: Acceptor },
    clients: Object.fromEntries(
      ids.map((id) => [id, !isLarge ? Proposer : id === 'p1' || isWaiting ? Deaf : DeafAndPatient]),
    ),
    calls: Object.fromEntries(
      ids.map((id) => [id, [{ label: wish(WANTED[id]), act: request(WANTED[id]) }]]),
    ),
    deepEnough: 9,
    firstStates: 100_000,
    ...budgets,
    // A proposer that begins with a timer needs one more.
    timeouts: (budgets.timeouts ?? 0) + (isWaiting ? n : 0),
    watch: {
      kinds: ['send', 'note'],
      // No law depends on when a client asked, and it would multiply the states.
      start: ids.flatMap((id) =>
        laws.after([], { kind: 'step', process: '', label: wish(WANTED[id]) }),
      ),
      next: (past, event: Happened, trace) => {
        const { process, message } = event;
        if (event.kind === 'note' && learnedIn(event).length > 0) covered('a value was learned');
        const isProposal = isOf(message, 'accept') && process in WANTED;
        const { value } = (message ?? {}) as { readonly value?: Value };
        if (isProposal && value !== WANTED[process as keyof typeof WANTED]) {
          covered("a proposer sent out another one's value");
        }
        return laws.after(past, event, trace, EVERYWHERE);
      },
    },
  };
}

/** Which promises have arrived isn't watched. */
const EVERYWHERE = ['ballots', 'promises', 'p2c', 'agreement', 'learned'] as const;

/**
 * A proposer that never hears what was accepted, as if these messages were still on their way. For the
 * acceptors it makes no difference, and it divides the number of states by ten.
 */
class Deaf extends Proposer {
  override receive(message: Message, from: ProcessId): void {
    if (message.type !== 'accepted') super.receive(message, from);
  }
}

/** Acceptors may talk to each other, but then no search gets deep. So this one only hears proposers. */
class Apart extends Acceptor {
  override receive(message: Message, from: ProcessId): void {
    if (!this.peers.includes(from)) super.receive(message, from);
  }
}

/** It never tries again, so p1 does: above 1.p1 and 1.p2 comes 2.p1. That leaves half of the states. */
class DeafAndPatient extends Deaf {
  override setTimer(): void {}
}
