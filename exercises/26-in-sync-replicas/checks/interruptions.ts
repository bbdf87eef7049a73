// Moves wait for the work that a broker has left to a short timer, but a real message or crash wouldn't. So if a run has
// waited, it's played again with less patience. The rules for a step don't fit then, so only the invariant judges it.
import { violates } from '#harness';
import { brokers, type Name } from './cluster.ts';
import { findDecisive } from './evidence.ts';
import { findMissingRecord, isrHasCommitted } from './invariants.ts';
import { type Move, takeControl } from './moves.ts';
import { begin, createWorld } from './run.ts';

/** Whether a broker gets the time for its deferred work, step after step. It has to get enough to make progress. */
const WAITS = [true, false, true, true, false, false, false, true];

/** Plays a walk, and then again with interruptions. Returns the first run. */
export function playWalk(moves: readonly Move[], minIsr: number) {
  const run = begin({ minIsr }).play(...moves);
  if (run.waits.length > 0) interrupt(moves, minIsr, (_, nth) => WAITS[nth % WAITS.length]!);
  return run;
}

/** After these moves, each broker in turn restarts, before it has done the deferred work of its last few steps. */
export function crashDuringDeferredWork(...moves: readonly Move[]): void {
  const { waits } = begin().play(...moves);
  for (const hit of brokers)
    for (const waited of waits.filter((id) => id === hit).keys())
      interrupt(
        [...moves, `${hit} restarts, but hears no news`],
        2,
        (id, nth) => id !== hit || nth < waited,
      );
}

function interrupt(
  moves: readonly Move[],
  minIsr: number,
  isPatient: (id: Name, nth: number) => boolean,
): void {
  const world = createWorld(minIsr);
  const { trace } = world;
  const steps = { a: 0, b: 0, c: 0 };
  const { cluster, play } = takeControl(world, {
    waitsFor(id) {
      world.loseAtCrash(id, world.machine(id).crashes + 1, 'unflushed');
      return isPatient(id, steps[id]++);
    },
    afterStep() {
      const verdict = isrHasCommitted(cluster);
      if (verdict === true) return;
      const sentence = `${verdict} In this run, the next event doesn't always wait for a broker's own timer.`;
      const marks = findDecisive(trace, findMissingRecord(cluster));
      violates('isrHasCommitted', sentence, trace, ...marks);
    },
  });
  play(...moves);
}
