// Tells the exercises that somebody has worked on from the stubs that they've never touched.
import { readFileSync, statSync } from 'node:fs';
import { git } from '../../base/git.js';
import { savedText } from '../../teaching/attempt/saved-text.ts';
import { writtenSteps } from '../../teaching/attempt/steps.ts';
import { blankOf } from '../exercises/blank.ts';
import { type Exercise, exercisesAndOutages } from '../exercises/catalog.ts';
import { importedPaths } from '../exercises/imported-files.ts';
import { testFilesBeside } from '../exercises/own-test-files.ts';
import { ROOT } from '../system/paths.js';
import { tryToGet } from '../system/try-to-get.ts';

/**
 * The exercises and outages that have a written step, a test of somebody's own, or a change since the last commit.
 * The one whose answer was saved last comes first.
 */
export function exercisesWorkedOn(): readonly Exercise[] {
  const diff = () => git(ROOT, ['diff', '--name-only', '--relative', '-z', 'HEAD', 'exercises']);
  const changed = tryToGet(diff)?.split('\0') ?? [];
  return exercisesAndOutages()
    .filter(
      (exercise) =>
        changed.some((file) => file.startsWith(`${exercise.folder}/`)) ||
        testFilesBeside(exercise).length > 0 ||
        hasWrittenStep(exercise),
    )
    .toSorted((a, b) => savedAt(b) - savedAt(a));
}

function hasWrittenStep(exercise: Exercise): boolean {
  const code = tryToGet(() => savedText(readFileSync(exercise.stub)));
  // A hand-out may begin with the blank class, which has no step left to do.
  if (code === undefined || code === blankOf(exercise)) return false;
  return writtenSteps(code, exercise.steps).includes(true);
}

function savedAt({ stub }: Exercise): number {
  const files = [stub, ...importedPaths(stub).values()];
  return Math.max(...files.map((it) => statSync(it, { throwIfNoEntry: false })?.mtimeMs ?? 0));
}
