import type { CompiledTests } from '../../attempt/load.ts';
import type { Exercise } from './catalog.ts';
import { compileTests } from './compiled-tests.ts';

/** An exercise's tests, or another file of it, for a page. There, files have no folders, and only classes keep their names. */
export async function testsOnPage(
  exercise: Exercise,
  file = exercise.test,
): Promise<CompiledTests> {
  const { minifySync } = await import('rolldown/utils');
  const tests = await compileTests(exercise, file);
  // A guarantee refers to a rule or an obligation by the name of its function.
  const keepNames = { class: true, function: true };
  const { code } = minifySync(file, tests.code, {
    mangle: { toplevel: true, keepNames },
    compress: { keepNames },
  });
  return { ...tests, code, path: `file:///harness/${exercise.id}.js` };
}
