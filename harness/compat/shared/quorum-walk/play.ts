// Plays a quorum walk (a list of moves that test a client's quorum reads and writes) in the format of release 811bf451.
// It translates that release's options and moves for the `Walker` in exercises/shared/.
import type { Move as CurrentMove, Task } from '../../../../exercises/shared/quorum-walk/moves.ts';
import {
  LATENCY_MS,
  Walker,
  type WalkerOptions,
} from '../../../../exercises/shared/quorum-walk/walker.ts';
import type { Process, ProcessId } from '../../../engine/simulator/process.ts';
import type { Simulation } from '../../../engine/simulator/simulation.ts';

/** The options of a walk in 811bf451, without its random tasks. */
export interface Stage<P extends Process<never>, T extends Task> extends Omit<
  WalkerOptions<P, T>,
  'network'
> {
  readonly world: (latencyMs: number) => Simulation<P>;
  /** Without time-outs, every operation gets enough replies. */
  readonly timesOut: boolean;
}

/** The moves of release 811bf451: those of `Walker` with slightly different fields, and two more. */
export type Move<T extends Task> =
  | Exclude<CurrentMove<T>, { does: 'give' | 'reach' }>
  | (Extract<CurrentMove<Task>, { does: 'give' }> & { readonly atLeast?: number })
  | (Omit<Extract<CurrentMove<Task>, { does: 'reach' }>, 'onlyFirst'> & {
      readonly onlyFirst?: boolean;
    })
  | { readonly does: 'all replies again'; readonly at: ProcessId }
  | { readonly does: 'close' };

function withNetwork<Options extends { readonly timesOut: boolean }>(options: Options) {
  return { ...options, network: options.timesOut ? 'lossy' : 'mild' } as const;
}

/** Plays the moves in a fresh simulation. @throws Broken if the attempt fails */
export function play<P extends Process<never>, T extends Task>(
  stage: Stage<P, T>,
  moves: readonly Move<T>[],
): void {
  const walker = new OldWalker<P, T>(withNetwork(stage), stage.world(LATENCY_MS));
  for (const move of moves) walker.play(move);
  walker.end();
}

class OldWalker<P extends Process<never>, T extends Task> extends Walker<P, T> {
  override play(move: Move<T>): void {
    switch (move.does) {
      case 'give': {
        const least = (move.atLeast ?? 1) - this.versionsOf(move.key).highest;
        return super.play({ ...move, ahead: Math.max(move.ahead, least) });
      }
      case 'reach':
        return super.play({ onlyFirst: false, ...move });
      case 'all replies again':
        for (const reply of this.replies.get(move.at)?.slice() ?? []) this.deliver(reply);
        return;
      case 'close':
        return this.close();
      default:
        return super.play(move);
    }
  }
}
