// Plays a stored run, without the tactic that made it.
import { DURATION_MS, randomRuns, type RandomRunOptions } from '../guarantee/system/random-runs.ts';
import { StormRuns } from '../guarantee/system/storm-runs.ts';
import type { AnySystem } from '../guarantee/system.ts';
import { faultFreeEvents } from './fault-free-run.ts';
import { steeredEvents } from './steered-runs.ts';
import type { Tactic } from './tactics.ts';
import type { Trial } from './trial.ts';

export function replayerOf(
  tactic: Tactic,
  system: AnySystem,
  options: RandomRunOptions,
): Trial['events'] {
  const { durationMs = DURATION_MS } = options;
  if (tactic === 'plain run') return randomRuns(system, options).events;
  if (tactic === 'steered run') return (values) => steeredEvents(system, options, values);
  if (tactic === 'run without faults')
    return (values) => faultFreeEvents(system, durationMs, values);
  return (values) => new StormRuns(system, options, () => true).events(values);
}
