// Code may leave a flush or a reply to a short timer. In a small system, such timers would use up the few timeouts that
// it has, so their work could hardly be interrupted. A system that declares `deferredWork` therefore gets a second
// search, in which those timers run out for free. Code that sets no such timer doesn't pay for it.
import type { Exploration } from '../model-checker/exploration.ts';

type System = Exploration<never>;

/** The second search is only a look for bugs, so it needn't get anywhere, and it stops after this many states. */
const FIRST_STATES = 100_000;

/** The systems for the second searches. A route counts them after the systems that they come from. */
export function interruptedSystems(systems: readonly System[]): readonly System[] {
  return systems.flatMap(({ deferredWork, watch, ...system }) => {
    if (deferredWork === undefined || watch === undefined) return [];
    // A search that stops early can't tell how runs end.
    const { end: _, ...safety } = watch;
    return {
      ...system,
      processes: deferredWork.processes ?? system.processes,
      freeTimers: deferredWork.isDeferred,
      watch: safety,
      firstStates: FIRST_STATES,
      deepEnough: 0,
    };
  });
}
