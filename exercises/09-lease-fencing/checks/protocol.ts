// Puts the clusters, the invariants and the verbs together into the protocols that play tables and judge runs.
import { Protocol, type Run } from '#harness';
import type { Message } from '../lease-fencing.ts';
import { cluster, ledgerAlone, messages } from './cluster.ts';
import { Context } from './context.ts';
import { supporting, tokensOnlyGrow } from './invariants.ts';
import { type LedgerRun, ledgerVerbs, newLedgerContext } from './ledger-verbs.ts';
import { LIMITS, Limits } from './limits.ts';
import { initial, type LeaseRule, next, type Past } from './state.ts';
import { FAST_NETWORK, ledgerVariants, workerVariants } from './variants.ts';
import { verbs } from './verbs.ts';

const LATENCY_MS = 10;
const FAST_LATENCY_MS = 1;
/** Short, because a slow network would hide that a worker waits for less than a lease. */
const GAME_LATENCY_MS = 2;

// All invariants judge the examples and the game, too.
export const { ledger, leases, game } = protocolsWith(tokensOnlyGrow);

/** Returns the protocols for the ledger alone, for workers with leases, and for the game. */
export function protocolsWith(tokensOnlyGrow: LeaseRule) {
  const common = {
    sizes: [1],
    messages,
    // Leases are about time, so messages arrive and timers run out by themselves.
    setUp: (run: Run<Message, Past>) => void run.release(),
    scriptedTimers: [],
    observes: ['note', 'send', 'deliver', 'crash'] as const,
    state: { initial, next },
    invariants: { tokens: tokensOnlyGrow, ...supporting },
    // A needless refusal is safe.
    rules: [supporting.refusals],
    obligations: [],
  };
  const ledger = new Protocol({
    ...common,
    cluster: ledgerAlone,
    context: newLedgerContext,
    verbs: ledgerVerbs((run: LedgerRun) => run),
    variants: ledgerVariants,
  });
  const leases = new Protocol({
    ...common,
    cluster: (_size, rows) =>
      cluster(rows.some(({ deed }) => deed === FAST_NETWORK) ? FAST_LATENCY_MS : LATENCY_MS),
    context: () => new Context(),
    verbs,
    variants: workerVariants,
  });
  // The tokens that players make up go to a spare ledger, because they would lock the real workers out.
  class GameContext extends Context {
    readonly spare = ledger.start(ledgerAlone());
    override readonly limits = new Limits(LIMITS);
  }
  const game = new Protocol<Message, string, Past, GameContext>({
    ...common,
    cluster: () => cluster(GAME_LATENCY_MS),
    context: () => new GameContext(),
    verbs: [...verbs, ...ledgerVerbs(({ context }: { context: GameContext }) => context.spare)],
  });
  return { ledger, leases, game };
}
