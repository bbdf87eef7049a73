import type { Fault, FaultPlan } from '../../harness/engine/faults/plan.ts';
import type { ProcessId } from '../../harness/engine/simulator/process.ts';
import { RandomStream } from '../../harness/engine/simulator/random.ts';

/**
 * Loses some percent of the messages between processes, as faults. A higher percentage loses the same
 * messages and some more, so moving the slider up never brings one back.
 */
export function lossesOf(percent: number, ids: readonly ProcessId[]): FaultPlan {
  return ids.flatMap((from) =>
    ids
      .filter((to) => to !== from)
      .flatMap((to) => {
        const luck = new RandomStream(SEED, `${from}→${to}`);
        const drawn = Array.from({ length: MESSAGES_ON_A_LINK }, () => luck.fraction());
        return drawn.flatMap((fraction, i) =>
          fraction * 100 < percent ? [lost(from, to, i + 1)] : [],
        );
      }),
  );
}

/** Loses the nth message on a link, counted from 1. */
export function lost(from: string, to: string, nth: number): Fault {
  return { kind: 'lose', from, to, nth };
}

const SEED = 1;
/** More than a scene sends on any link while somebody watches. */
const MESSAGES_ON_A_LINK = 200;
