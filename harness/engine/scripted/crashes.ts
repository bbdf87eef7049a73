import type { DiskLoss } from '../simulator/disk.ts';
import type { Process, ProcessId } from '../simulator/process.ts';
import type { Simulation } from '../simulator/simulation.ts';
import type { Trace } from '../simulator/trace.ts';
import type { Variant } from './variants.ts';

/**
 * Crash-point testing: plays a script again and again. The first time, a process crashes after the first thing that it
 * sends, writes or flushes, then after the second, and so on until the script has no more. Each time once with the
 * unflushed data lost, and once with it kept, or with other `losses`. It restarts 1 ms later.
 *
 * To catch two flushes that should be one, write a script that replaces a saved record.
 *
 * ```ts
 * crashAnywhere('anna', (prepared) => {
 *   const world = prepared(simulate({ processes: { anna: StubPeer } }));
 *   says(world, 'anna', 'anna', { type: 'greeting' });
 *   world.run(); // Then judge its trace.
 * });
 * ```
 */
export function crashAnywhere(
  id: ProcessId,
  script: (prepared: <P extends Process<never>>(world: Simulation<P>) => Simulation<P>) => void,
  losses: readonly DiskLoss[] = ['unflushed', 'nothing'],
): void {
  for (const loss of losses) {
    for (let nth = 1, isOver = false; !isOver; nth++) {
      const worlds: Pick<Simulation, 'trace'>[] = [];
      script((world) => {
        worlds.push(world);
        // The script may restart it itself, so any of its crashes may be the planned one.
        for (let crash = 1; crash <= MAX_CRASHES; crash++) world.loseAtCrash(id, crash, loss);
        return world.crashAfterEffect(id, nth, 1);
      });
      // A crash may be the last thing that happens, and yet there's more to crash in.
      isOver = Math.max(...worlds.map(({ trace }) => effectsOf(trace, id))) < nth;
    }
  }
}

/** A process crashes, loses what it hasn't flushed, and starts again. In some variants, that happens twice. */
export function restarts<P extends Process<never>>(
  world: Simulation<P>,
  id: ProcessId,
  { restartsTwice }: Partial<Variant> = {},
): void {
  const before = crashesOf(world.trace, id);
  for (const crash of restartsTwice ? [1, 2] : [1]) {
    world
      .loseAtCrash(id, before + crash, 'unflushed')
      .crash(id)
      .restart(id);
  }
}

/** A process crashes after the first thing that it sends, writes or flushes in a step. It loses what it hasn't flushed. */
export function crashesAtOnce<P extends Process<never>>(world: Simulation<P>, id: ProcessId): void {
  world.loseAtCrash(id, crashesOf(world.trace, id) + 1, 'unflushed');
  world.crashAfterEffect(id, effectsOf(world.trace, id) + 1);
}

export function crashesOf(trace: Trace, id: ProcessId): number {
  return trace.all('crash').filter(({ process }) => process === id).length;
}

export function effectsOf({ events }: Trace, id: ProcessId): number {
  return events.filter(({ process, kind }) => process === id && EFFECTS.has(kind)).length;
}

export const EFFECTS: ReadonlySet<string> = new Set(['send', 'write', 'append', 'flush']);
/** More than any script has. */
const MAX_CRASHES = 9;
