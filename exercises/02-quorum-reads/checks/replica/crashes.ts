// Checks that one replica, r1, keeps its values through crashes: at every point of a short run, at random, and in a long run.
import {
  anyCrash,
  checkSmallest,
  crashAnywhere,
  crashesInRareSteps,
  type Draw,
  Scope,
  walks,
} from '#harness';
import { LARGE } from '../../../shared/variants.ts';
import type { Value } from '../../quorum-reads.ts';
import { inEachReply, playSteps, type ReplicaRun, type World } from './one-replica.ts';
import { repliesToAll } from './obligations.ts';
import type { ReplicaInvariant } from './observations.ts';
import { fetchStep, RESTART, type Step, storeStep } from './step.ts';

/** Plays the steps. Fails if r1 breaks the invariant, or leaves a request without a reply. */
type CheckSteps = (steps: readonly Step[], planCrash?: (world: World) => World) => ReplicaRun;

/** Returns three checks for an `example`, which judge by the test file's invariant and draw from its generator. */
export function crashTestsWith(invariant: ReplicaInvariant, anyStep: (draw: Draw) => Step) {
  const checkReplies = inEachReply(invariant);
  const checkRun = (run: ReplicaRun) => {
    checkReplies(run);
    repliesToAll(run);
  };
  const checkSteps: CheckSteps = (steps, planCrash) => {
    const scope = new Scope(['survives']);
    const checkWithoutCrashes = () =>
      checkRun(playSteps(steps.filter(({ does }) => does !== 'restart' && does !== 'crashes')));
    // This is only the case when the run is played again for that rule.
    if (scope.judges('keeps')) checkWithoutCrashes();
    const run = playSteps(steps, planCrash);
    try {
      checkRun(run);
    } catch (error) {
      // A replica that also fails without the crashes has a mistake that `replica-keeps-newest` is about.
      scope.within(checkWithoutCrashes, 'keeps');
      if (!scope.hasLeftTheScript) throw error;
    }
    return run;
  };
  return {
    crashesWhileStoring: (...values: readonly Value[]) => crashesAtEachPoint(checkSteps, values),
    walksWithCrashes: (count: number) => (): void => checkWalks(checkSteps, anyStep, count),
    longReplicaLife: (): void => checkLongLife(checkSteps),
  };
}

/** Crash-point testing: while a replica stores these values, it crashes after each thing that it writes or sends. */
function crashesAtEachPoint(checkSteps: CheckSteps, values: readonly Value[]) {
  const oneByOne = values.flatMap((value, i) => [storeStep(i, 'x', value), fetchStep(i)]);
  // A copy may arrive while the replica is still saving the first `store`.
  const withCopies = values.map((value, i) => ({
    ...storeStep(i, 'x', value),
    times: 2,
    pauseMs: 0,
  }));
  // What the disk loses in the crash. Each point is tried with each loss.
  const losses = ['nothing', 'unflushed', 'torn-tail', 'last-character'] as const;
  return (): void => {
    for (const steps of [oneByOne, withCopies])
      crashAnywhere('r1', (planCrash) => checkSteps([...steps, RESTART], planCrash), losses);
  };
}

const STEPS_PER_WALK = 20;
const CRASH_ONE_IN = 4;
const RESTART_ONE_IN = 6;

/** Checks `count` runs of random steps. r1 may restart between two, or crash in the middle of a step or a start, which may tear an append. */
function checkWalks(checkSteps: CheckSteps, anyStep: (draw: Draw) => Step, count: number): void {
  const stepOf = (draw: Draw) => {
    if (draw.chance(CRASH_ONE_IN)) return anyCrash(draw);
    return draw.chance(RESTART_ONE_IN) ? RESTART : anyStep(draw);
  };
  const stepsOf = (draw: Draw) => [
    ...Array.from({ length: STEPS_PER_WALK }, () => stepOf(draw)),
    RESTART,
  ];
  walks(count, stepsOf, (steps) => checkSteps(steps));
}

/** Pairs that get the same slot on a disk, if keys are cut off, or hashed with the usual factors 31 and 33. */
const COLLIDING_KEYS = ['Aa', 'BB', 'Ab', 'BA', '1'.padStart(70, 'k'), '2'.padStart(70, 'k')];

/** The stores of the long run. Every second one is for the key x, and the others are for many different keys. */
const STORES = 600;
/**
 * The first stores have small counters. The next has a long value, and from there on counters are as large as a date in
 * ms.
 */
const SMALL_STORES = 20;
/** The replica restarts this many stores before the end. */
const STORES_AFTER_RESTART = 60;
/** From this store on, the keys count from k0 again. So after the restart, some keys are new, and others change. */
const KEYS_REPEAT_AFTER = 560;

/** One long run, with more keys and more versions of x than a cache of 256 would hold. */
function checkLongLife(checkSteps: CheckSteps): void {
  const stores = Array.from({ length: STORES }, (_, i): Step => {
    const key = i % 2 ? 'x' : (COLLIDING_KEYS[i / 2] ?? `k${i % KEYS_REPEAT_AFTER}`);
    const value = i === SMALL_STORES ? 'long'.padEnd(LARGE.characters, '.') : i;
    return storeStep(i, key, value, i < SMALL_STORES ? i + 1 : LARGE.clockMs + i);
  });
  const steps = [...stores.toSpliced(-STORES_AFTER_RESTART, 0, RESTART), RESTART, RESTART];
  let run!: ReplicaRun;
  // Plays all steps. If that fails, it reports a short prefix that fails, too.
  checkSmallest(steps.length, (length) => (run = checkSteps(steps.slice(0, length))));
  // A replica may compact its disk now and then. So find the rare steps, in which it used its disk in a new way, and
  // replay the run up to each, with a crash before, in or after that step.
  for (const { nth, crash } of crashesInRareSteps(run.trace, 'r1', run.begun)) {
    const rareStep = steps[nth] ?? RESTART;
    // A crash is planned before the request that it interrupts. A restart takes it in the field `again`.
    checkSteps([
      ...steps.slice(0, nth),
      // No slip: only a replica that writes while it starts has a rare step in a restart.
      ...(rareStep.does === 'restart' ? [{ ...rareStep, again: crash }] : [crash, rareStep]),
    ]);
  }
}
