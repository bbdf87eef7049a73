import { exploration } from './exploration.ts';
import { isolation } from './isolation.ts';
import { linearizability } from './linearizability.ts';
import { outbox } from './outbox.ts';
import { simulation } from './simulation.ts';

/** Runs the benchmarks of `npm run bench engine`, one after the other. */
export async function measureEngine(
  print: (line: string) => void,
  effort: 'full' | 'tiny' = 'full',
): Promise<void> {
  for (const [index, measure] of [
    simulation,
    exploration,
    linearizability,
    isolation,
    outbox,
  ].entries()) {
    if (index > 0) print('');
    await measure(print, effort);
  }
}
