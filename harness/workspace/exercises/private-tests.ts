import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { PRIVATE_FILE } from '../../base/private-data.js';
import type { Exercise } from './catalog.ts';

/**
 * An exercise with the lecturer's private guarantees in place of its tests, if it has some. They lie beside the solution,
 * so no hand-out has them.
 */
export function privatePartOf(exercise: Exercise): Exercise | undefined {
  const test = join(dirname(exercise.solution), PRIVATE_FILE);
  return existsSync(test) ? { ...exercise, test } : undefined;
}
