import { basename } from 'node:path';
import type { CompiledTests } from '../../teaching/attempt/load.ts';
import { type Exercise, isOutage } from './catalog.ts';
import { isOurs } from './curriculum.ts';
import { cachedWithTests } from './compiled-tests.ts';

/**
 * An exercise's tests, or another file of it, for a page. The kata's own are minified, and lose their lines. Those of
 * somebody's exercise keep them, and so do tests with assertions, whose sentences say little without their line.
 */
export function testsOnPage(exercise: Exercise, file = exercise.test): Promise<CompiledTests> {
  return cachedWithTests(exercise, 'page', (tests) => forPage(exercise, file, tests), file);
}

async function forPage(
  exercise: Exercise,
  file: string,
  compiled: CompiledTests,
): Promise<CompiledTests> {
  const { minifySync } = await import('rolldown/utils');
  const tests = { ...compiled, path: `file:///harness/${basename(compiled.path)}` };
  if (!(isOurs(exercise) || isOutage(exercise)) || tests.code.includes('AssertionError'))
    return tests;
  // A guarantee refers to a rule or an obligation by the name of its function.
  const keepNames = { class: true, function: true };
  const { code } = minifySync(file, tests.code, {
    mangle: { toplevel: true, keepNames },
    compress: { keepNames },
  });
  return { ...tests, code, lines: undefined };
}
