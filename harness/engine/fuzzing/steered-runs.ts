// Steered runs: the adversary of turns/ chooses each timeout, call and delivery of a replicated system. That finds bugs
// that need several changes of leader, which faults at random times seldom arrange.
import fc from 'fast-check';
import { LONG_FAULT_MS } from '../faults/limits.ts';
import { type RandomRunOptions, workloads } from '../guarantee/system/random-runs.ts';
import type { GeneratedLists } from '../guarantee/searching/random-search.ts';
import type { AnySystem, MethodCall } from '../guarantee/system.ts';
import { play, type RunSoFar } from '../guarantee/system/system-run.ts';
import { Adversary } from '../turns/adversary.ts';
import { shrinkTurns } from '../turns/shrink.ts';
import type { Turn } from '../turns/turn.ts';
import { drawFrom } from '../turns/turn-runs.ts';
import { describeTurns } from '../turns/wording.ts';
import { SystemStage } from './system-stage.ts';
import { shrinkPart, type Trial } from './trial.ts';
import { byMethod } from './workload.ts';

/**
 * Yields trials without end. The adversary invents a trial's turns while it's first played, and later plays repeat
 * them.
 */
export function* steeredTrials(
  system: AnySystem,
  options: RandomRunOptions,
  seed: number,
): Generator<Trial> {
  const seeds = drawFrom(Math.imul(seed, 2 ** 20 + 1));
  const crashes = system.faults?.includes('crash') ?? false;
  for (;;) {
    const workload = largeWorkload(system, seeds.integer(0, 2 ** 30));
    for (let left = RUNS_PER_WORKLOAD; left > 0; left--) {
      const runSeed = seeds.integer(0, 2 ** 30);
      const turns: Turn[] = [];
      function* invent(stage: SystemStage): Iterable<Turn> {
        const draw = drawFrom(runSeed);
        const adversary = new Adversary(stage, draw, { crashes });
        for (const turn of stage.withCalls(adversary.turns(), byMethod(workload), draw)) {
          turns.push(turn);
          yield turn;
        }
      }
      let isNew = true;
      const events: Trial['events'] = (values, unseen) => {
        const source = isNew ? invent : undefined;
        isNew = false;
        return steeredEvents(system, options, values, unseen, source);
      };
      yield {
        values: [turns],
        runSeed,
        events,
        shrink: () => shrinkPart(shrinkTurns(turns), (fewer) => [fewer]),
      };
    }
  }
}

/** Plays the turns in `values`, or those of a `source`. The faults never end, so `eventually` isn't judged. */
export function* steeredEvents(
  { eventually: _, ...system }: AnySystem,
  { maxFaultMs = LONG_FAULT_MS }: RandomRunOptions,
  [turns]: GeneratedLists,
  unseen?: Set<string>,
  source?: (stage: SystemStage) => Iterable<Turn>,
): Iterable<RunSoFar> {
  const stage = new SystemStage(system, maxFaultMs);
  // The turns are only put into words on demand: most failing runs are just steps of shrinking, and a failure behind an
  // `await` doesn't pass through here.
  stage.world.trace.describeTurns = () => describeTurns(stage);
  yield* play(system, [], stage.pacerFor(source?.(stage) ?? (turns as Turn[])), unseen);
}

/** The longest of a few generated workloads, because the adversary wastes calls on servers that don't lead. */
function largeWorkload(system: AnySystem, seed: number): readonly MethodCall[] {
  return fc
    .sample(workloads(system, 0), { seed, numRuns: 3, unbiased: true })
    .reduce((best, each) => (each.length > best.length ? each : best))
    .map(({ id, method, argument }) => ({ id, method, argument }));
}

/** Several runs share a workload, because generating one takes about as long as playing a run. */
const RUNS_PER_WORKLOAD = 8;
