// Puts the cluster, the invariants and the verbs together into the protocols that play tables and judge runs.
import { Protocol } from '#harness';
import { KINDS } from './actions.ts';
import { cluster, type LogProtocol, type LogRun, ManualFlushStore, messages } from './cluster.ts';
import { gameVerbs, Model } from './game-verbs.ts';
import { cutFlushedFirst, durable, flushedFirst, shown } from './invariants.ts';
import { EMPTY, type LogRule, next } from './state.ts';
import { variants } from './variants.ts';
import { verbs } from './verbs.ts';

// All invariants judge the examples and the game, too.
export const { wal, game } = protocolsWith(flushedFirst, durable);

/** Returns the protocols for the tests and for the game, with these two invariants. */
export function protocolsWith(flushesBeforeTelling: LogRule, recoversItsLog: LogRule) {
  const common = {
    sizes: [1],
    messages,
    // Only the disk fails here. Messages arrive and timers run out by themselves.
    setUp: (run: LogRun) => void run.release(),
    scriptedTimers: [],
    // A 'step' is a call from the test, such as the one that damages the file.
    observes: [...KINDS, 'step'] as const,
    state: { initial: () => EMPTY, next },
    // A cut has a name of its own, and comes first, so that a slip in `truncateFrom` leaves `flush-first` green.
    invariants: {
      cut: cutFlushedFirst,
      early: flushesBeforeTelling,
      shown,
      recovered: recoversItsLog,
    },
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
