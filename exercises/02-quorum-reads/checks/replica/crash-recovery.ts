// Checks that one replica, r1, keeps its values through crashes: at every point of a short run, at random, and in a long run.
import {
  anyCrash,
  checkSmallest,
  crashAnywhere,
  crashesInRareSteps,
  type Draw,
  LARGE,
  walks,
} from '#harness';
import type { Value } from '../../quorum-reads.ts';
import { keepsNewest, playSteps, type ReplicaRun, type World } from './cluster.ts';
import { repliesToAll } from './obligations.ts';
import { anyStep, fetchStep, RESTART, type Step, storeStep } from './steps.ts';

/** Crash-point testing: while a replica stores these values, it crashes after each thing that it writes or sends. */
export function crashesWhileStoring(...values: readonly Value[]) {
  const steps = values.flatMap((value, i) => [storeStep(i, 'x', value), fetchStep(i)]);
  const losses = ['nothing', 'unflushed', 'torn-tail', 'last-character'] as const;
  return () => crashAnywhere('r1', (prepared) => checkSteps([...steps, RESTART], prepared), losses);
}

/** So many runs of random steps, with crashes in the middle of a step or a start, which may tear an append. */
export const walksWithCrashes = (count: number) => (): void => {
  const stepOf = (draw: Draw) => (draw.chance(4) ? anyCrash(draw) : anyStep(draw));
  const stepsOf = (draw: Draw) => [...Array.from({ length: 20 }, () => stepOf(draw)), RESTART];
  walks(count, stepsOf, (steps) => checkSteps(steps));
};

/** Pairs that get the same slot on a disk, if keys are cut off, or hashed with the usual factors 31 and 33. */
const COLLIDING_KEYS = ['Aa', 'BB', 'Ab', 'BA', '1'.padStart(70, 'k'), '2'.padStart(70, 'k')];

/** One long run, with more keys and more versions of x than a cache of 256 would hold. One value is long, and counters grow large. */
export function longReplicaLife(): void {
  const many = Array.from({ length: 600 }, (_, i) => {
    const key = i % 2 ? 'x' : (COLLIDING_KEYS[i / 2] ?? `k${i % 560}`);
    const value = i === 20 ? 'long'.padEnd(LARGE.characters, '.') : i;
    return storeStep(i, key, value, i < 20 ? i + 1 : LARGE.clockMs + i);
  });
  // After a restart, some keys change and others are new.
  const all = [...many.toSpliced(-60, 0, RESTART), RESTART, RESTART];
  let run!: ReplicaRun;
  checkSmallest(all.length, (length) => (run = checkSteps(all.slice(0, length))));
  // A replica may compact its disk now and then, and crash in the middle of that.
  for (const { nth, crash } of crashesInRareSteps(run.trace, 'r1', run.begun)) {
    const before = all.slice(0, nth);
    const rare = all[nth] ?? RESTART;
    if (crash === undefined) checkSteps([...before, rare, RESTART]);
    else
      checkSteps([
        ...before,
        ...(rare.does === 'restart' ? [{ ...rare, again: crash }] : [crash, rare]),
      ]);
  }
}

function checkSteps(steps: readonly Step[], prepared?: (world: World) => World): ReplicaRun {
  const run = playSteps(steps, prepared);
  keepsNewest(run);
  repliesToAll(run);
  return run;
}
