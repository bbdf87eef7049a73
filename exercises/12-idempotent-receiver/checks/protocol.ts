// Assembles this exercise's three `Protocol`s. A protocol plays a table of rows against the attendee's `Account`, and
// checks an invariant after each event. Its parts are the processes (cluster.ts), what each row does (verbs.ts and
// game-verbs.ts), what is remembered of a run (state.ts), and the invariant (invariants.ts).
//
// - `account` plays the examples in the test file. It also judges traces that come from elsewhere, as in live.ts.
// - `withExpire` plays the examples that need step 2. They're *to do* until the attendee has written `expire`.
// - `game` plays the tables that people build in `npm run catch`.
import { Protocol, type Run } from '#harness';
import { tableCluster } from './cluster.ts';
import { GameContext, gameVerbs } from './game-verbs.ts';
import { exactlyOnce } from './invariants.ts';
import { type Message, NeedsExpire, Server } from './server.ts';
import { type AccountRule, initial, next, type Past } from './state.ts';
import { variants } from './variants.ts';
import { faultVerbs, newContext, verbs } from './verbs.ts';
import { showDisk } from './wording.ts';

/** How long a message takes. */
const EXAMPLE_LATENCY_MS = 10;
const GAME_LATENCY_MS = 0;

export const { account, withExpire, game } = protocolsWith(exactlyOnce);

/** The three protocols, with `countsOnce` as their invariant. Guarantees refer to that invariant by the name `once`. */
export function protocolsWith(countsOnce: AccountRule) {
  const common = {
    invariants: { once: countsOnce },
    // The invariant only needs the note that a server writes for each log entry (see server.ts).
    observes: ['note'] as const,
    state: { initial, next },
    showDisk,
    // This exercise generates no schedules from rows, and the attendee's code sends no messages. So there are no cluster
    // sizes to draw from, no message shapes to check, no timers to hold back, and no replies that the code owes.
    sizes: [],
    messages: [],
    scriptedTimers: [],
    obligations: [],
  };
  const forExamples = {
    ...common,
    setUp: deliverAllButReplies,
    context: newContext,
    verbs,
    variants,
  };
  return {
    account: new Protocol({ ...forExamples, cluster: tableCluster(Server, EXAMPLE_LATENCY_MS) }),
    withExpire: new Protocol({
      ...forExamples,
      cluster: tableCluster(NeedsExpire, EXAMPLE_LATENCY_MS),
    }),
    game: new Protocol<Message, 'once', Past, GameContext>({
      ...common,
      cluster: tableCluster(Server, GAME_LATENCY_MS),
      setUp: deliverAll,
      context: () => new GameContext(),
      verbs: [...faultVerbs, ...gameVerbs],
    }),
  };
}

// When a table begins, the network holds every message back. `release(from, to)` lets the messages of a link arrive, and
// `undefined` stands for any process.

function deliverAll(run: Run<Message, Past>): void {
  run.release();
}

/** Opens the links to each server, and from there to the log. No reply reaches a client, which is why clients ask again. */
function deliverAllButReplies(run: Run<Message, Past>): void {
  for (const server of run.history.members) run.release(undefined, server).release(server, 'log');
}
