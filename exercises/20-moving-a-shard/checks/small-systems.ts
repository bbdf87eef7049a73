// Model checking: every order of events, in systems that are small enough for that.
import {
  type Call,
  covered,
  type Exploration,
  type Happened,
  numbered,
  type Protocol,
  StubPeer,
  type Trace,
} from '#harness';
import { controller, type Message, Server } from '../moving-a-shard.ts';
import { Controller } from './cluster.ts';
import { initial, type State } from './state.ts';
import { request } from './verbs.ts';

const KINDS = ['send', 'deliver', 'write', 'append', 'forgot'] as const;
type Small = Exploration<Server, number, (typeof KINDS)[number]>;
type Shards = Protocol<Message, string, State>;

/** Alice's request 1 adds 5 to a counter of shard A, and her request 2 subtracts 2. */
const firstRequestTo = (server: string) => request(server, 1, 'apples', 5);
const secondRequestTo = (server: string) => request(server, 2, 'apples', -2);

/** Shard A moves along a route. Alice sends her requests in order, at any moment. */
export const smallSystems = (shards: Shards): readonly Small[] => [
  small(shards, ['blue', 'red'], [firstRequestTo('red')]),
  small(shards, ['blue'], [firstRequestTo('red'), firstRequestTo('blue')]),
  small(shards, ['blue', 'red', 'blue'], [firstRequestTo('red')]),
  small(shards, ['blue'], [firstRequestTo('red'), firstRequestTo('blue')], {
    copies: 1,
    crashes: 1,
  }),
  small(shards, ['blue', 'red'], [firstRequestTo('blue'), secondRequestTo('red')], { copies: 1 }),
];

/** Shard A starts at red, and moves to each server of `route`. `budgets` allows duplicated messages and crashes. */
function small(
  shards: Shards,
  route: readonly string[],
  requests: readonly Call<Server>[],
  budgets: Partial<Small> = {},
): Small {
  const servers = ['red', 'blue'];
  const monitor = shards.stateMonitor(servers);
  const next = (state: State, event: Happened, trace?: Trace) => {
    // A monitor has no history, and the wording of a counterexample needs one.
    if (trace) shards.check(trace, servers);
    const { type } = (event.message ?? {}) as Partial<Message>;
    if (type === 'reply' && event.process === 'blue') covered('the new owner replied');
    if (type === 'dropped' && state.shards.A.move === 2)
      covered('a drop arrived during the next move');
    return monitor(state, event, trace);
  };
  return {
    processes: { red: Server, blue: Server },
    clients: { [controller]: () => new EagerController(route), alice: StubPeer },
    calls: { alice: requests },
    mayCrash: servers,
    // Only an attempt has timers, for example to flush several writes at once.
    timeouts: Infinity,
    // The search stops after `firstStates` states, but not before it has tried all runs of `deepEnough` steps.
    firstStates: 20_000,
    deepEnough: 12,
    ...budgets,
    watch: { kinds: KINDS, ...numbered(initial(), next) },
  };
}

/** Moves shard A to one server after the other, each time as soon as it may. */
class EagerController extends Controller {
  readonly route: readonly string[];
  begun = 0;

  constructor(route: readonly string[]) {
    super();
    this.route = route;
  }

  override start(): void {
    const to = this.route[this.begun];
    if (to && this.mayMove('A', to)) this.begin(++this.begun, 'A', to);
  }

  override receive(message: Message): void {
    super.receive(message);
    this.start();
  }
}
