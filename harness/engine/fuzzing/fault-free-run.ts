// The first run of a search has no faults, and lasts until each timer has run out. Other runs end after a number of
// steps, so a poller would keep them from ever getting to an hourly job.
import { Storm } from '../faults/storm.ts';
import type { GeneratedLists } from '../guarantee/searching/random-search.ts';
import { StormPacer } from '../guarantee/system/storm-pacer.ts';
import { stormWorld } from '../guarantee/system/storm-runs.ts';
import type { AnySystem } from '../guarantee/system.ts';
import { play, type RunSoFar, type TimedCall } from '../guarantee/system/system-run.ts';
import type { Simulation } from '../simulator/simulation.ts';
import { runningTimers } from './long-timers.ts';
import { shrinkPart, type Trial } from './trial.ts';
import { overlapping, smallWorkload } from './workload.ts';

export function faultFreeTrial(
  system: AnySystem,
  { seed, durationMs }: { readonly seed: number; readonly durationMs: number },
): Trial {
  const workload = smallWorkload(system, seed, durationMs);
  return {
    values: [overlapping(workload.values), []],
    runSeed: seed,
    events: (values, unseen) => faultFreeEvents(system, durationMs, values, unseen),
    shrink: () => shrinkPart(workload.shrink(), (calls) => [overlapping(calls), []]),
  };
}

export function faultFreeEvents(
  system: AnySystem,
  durationMs: number,
  values: GeneratedLists,
  unseen?: Set<string>,
): Iterable<RunSoFar> {
  const calls = values[0] as readonly TimedCall[];
  const world = stormWorld(system, durationMs);
  const storm = new Storm(world, []);
  for (const { atMs } of calls) storm.lastsUntil(atMs);
  return play(system, calls, new TimerPacer(world, storm, durationMs), unseen);
}

/** Where a storm would end, it waits once for each kind of timer that the run has been too short for. */
class TimerPacer extends StormPacer {
  readonly #storm: Storm;
  readonly #durationMs: number;
  readonly #awaitedKinds = new Set<string>();

  constructor(world: Simulation, storm: Storm, durationMs: number) {
    super(world, storm, durationMs);
    this.#storm = storm;
    this.#durationMs = durationMs;
  }

  override step(hasOpenCall: boolean): boolean {
    return super.step(hasOpenCall) || this.#awaitTimers();
  }

  #awaitTimers(): boolean {
    const playedMs = Math.max(this.world.nowMs, this.endMs);
    const affordableMs = Math.min(MAX_MS, (playedMs * MAX_STEPS) / this.steps);
    const awaited = runningTimers(this.world).filter(
      ({ kind, ms, dueMs }) =>
        2 * ms > this.#durationMs && dueMs <= affordableMs && !this.#awaitedKinds.has(kind),
    );
    for (const { kind, dueMs } of awaited) {
      this.#awaitedKinds.add(kind);
      this.#storm.lastsUntil(dueMs);
    }
    return awaited.length > 0;
  }
}

/** That's an hour of five processes that each poll once a second. */
const MAX_STEPS = 80_000;
/** The longest timer that Node has. Without a limit, a back-off would grow for ever. */
const MAX_MS = 2 ** 31;
