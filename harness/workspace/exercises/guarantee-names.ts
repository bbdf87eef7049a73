// Finds guarantees by their names, across exercises. It only reads text, because compiling all tests would take seconds.
import { readFileSync } from 'node:fs';
import { type Exercise, exercisesAndOutages } from './catalog.ts';
import { GUARANTEE_CALLS } from './guarantee-calls.ts';
import { guaranteeTable } from './guarantee-table.ts';
import { testFilesBeside } from './own-test-files.ts';

/** The names that an exercise's lesson lists, and those that its test files declare, such as people's scenarios. */
export function guaranteeNamesOf(exercise: Exercise): readonly string[] {
  const declared = [exercise.test, ...testFilesBeside(exercise)].flatMap((file) =>
    Array.from(readFileSync(file, 'utf8').matchAll(DECLARATION), ({ 2: name = '' }) => name),
  );
  return [...guaranteeTable(exercise).map(({ id }) => id), ...declared];
}

/** The exercises and outages that have a guarantee with this name, in the order of their folders. */
export function exercisesWithGuarantee(name: string): readonly Exercise[] {
  return exercisesAndOutages().filter((exercise) => guaranteeNamesOf(exercise).includes(name));
}

const DECLARATION = new RegExp(`^(?:${GUARANTEE_CALLS.join('|')})\\(\\s*(['"])(.+?)\\1`, 'gm');
