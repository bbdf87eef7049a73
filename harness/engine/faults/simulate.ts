import { explainNeedsFuzz, faultNameOf } from '../simulator/connection-faults.ts';
import type { Process } from '../simulator/process.ts';
import { RuleBroken } from '../simulator/rule-broken.ts';
import { settings } from '../simulator/run-settings.ts';
import { Simulation } from '../simulator/simulation.ts';
import { type SimulationOptions } from '../simulator/event-loop.ts';
import { type FaultPlan, inflict } from './plan.ts';

/**
 * Prepares a deterministic simulation, with the faults of a plan if there is one. Start it with `run()`.
 *
 * ```ts
 * class City extends Process<string> {
 *   override start(): void {
 *     for (const city of this.peers) this.send(city, 'greetings');
 *   }
 *   receive(): void {}
 * }
 * const faults: FaultPlan = [{ kind: 'lose', from: 'athens', to: 'byzantium', nth: 1 }];
 * const world = simulate({ processes: { athens: City, byzantium: City }, faults }).run();
 * world.trace.all('deliver').map(({ from }) => from); // → ['byzantium']
 * ```
 */
export function simulate<P extends Process<never>>(
  options: SimulationOptions<P> & { readonly faults?: FaultPlan },
): Simulation<P> {
  // Code that can't await has no connections, so its test would pass without having met such a fault.
  for (const fault of options.faults ?? [])
    if (fault.kind === 'lose' && fault.symptom && !settings.awaits)
      throw new RuleBroken(explainNeedsFuzz(faultNameOf(fault.symptom)), 'nowhere');
  const world = new Simulation<P>(options);
  inflict(options.faults ?? [], world as unknown as Simulation<never>);
  return world;
}
