// Puts the cluster, the invariant and the verbs together into the protocols that play tables and judge runs.
import { Protocol, type Run } from '#harness';
import { tableCluster } from './cluster.ts';
import { GameContext, gameVerbs } from './game-verbs.ts';
import { exactlyOnce } from './invariants.ts';
import { type Message, NeedsExpire, Server } from './server.ts';
import { type AccountRule, initial, next, type Past } from './state.ts';
import { variants } from './variants.ts';
import { faultVerbs, newContext, verbs } from './verbs.ts';
import { showDisk } from './wording.ts';

/** How long a message takes in the examples. In the game, it takes no time. */
const LATENCY_MS = 10;

// The invariant judges the examples and the game, too.
export const { account, withExpire, game } = protocolsWith(exactlyOnce);

/** `once` is the invariant that each request counts once. `account` plays the examples, and `game` the players' tables. */
export function protocolsWith(once: AccountRule) {
  const common = {
    sizes: [],
    messages: [],
    scriptedTimers: [],
    observes: ['note'] as const,
    state: { initial, next },
    invariants: { once },
    showDisk,
    obligations: [],
  };
  const examples = { ...common, setUp: releaseAllButReplies, context: newContext, verbs, variants };
  return {
    account: new Protocol({ ...examples, cluster: tableCluster(Server, LATENCY_MS) }),
    /** Its examples are *to do* until `expire` is written. */
    withExpire: new Protocol({ ...examples, cluster: tableCluster(NeedsExpire, LATENCY_MS) }),
    game: new Protocol<Message, 'once', Past, GameContext>({
      ...common,
      cluster: tableCluster(Server, 0),
      setUp: (run) => void run.release(),
      context: () => new GameContext(),
      verbs: [...faultVerbs, ...gameVerbs],
    }),
  };
}

/** In the examples, clients ask again because no reply ever reaches them. All other messages arrive. */
function releaseAllButReplies(run: Run<Message, Past>): void {
  for (const server of run.history.members) run.release(undefined, server).release(server, 'log');
}
