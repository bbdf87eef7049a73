// Puts the cluster, the invariants and the verbs together into the protocols that play tables and judge runs.
import { Protocol } from '#harness';
import { KINDS } from './actions.ts';
import { cluster, type LogProtocol, type LogRun, ManualFlushStore, messages } from './cluster.ts';
import { gameVerbs, Model } from './game-verbs.ts';
import { shown } from './invariants.ts';
import { EMPTY, type LogRule, next } from './state.ts';
import { variants } from './variants.ts';
import { verbs } from './verbs.ts';

/** Returns the protocols for the tests and for the game. The arguments are the test file's invariants. */
export function protocolsWith(early: LogRule, recovered: LogRule) {
  const common = {
    sizes: [1],
    messages,
    // Only the disk fails here. Messages arrive and timers run out by themselves.
    setUp: (run: LogRun) => void run.release(),
    scriptedTimers: [],
    observes: [...KINDS, 'step'] as const,
    state: { initial: () => EMPTY, next },
    invariants: { early, shown, recovered },
    // The file is too long for a sentence, and the diagram shows it.
    showDisk: () => undefined,
    obligations: [],
  };
  const wal: LogProtocol = new Protocol({ ...common, cluster: () => cluster(), verbs, variants });
  const game = new Protocol({
    ...common,
    cluster: () => cluster(ManualFlushStore),
    context: () => new Model(),
    verbs: gameVerbs,
  });
  return { wal, game };
}
