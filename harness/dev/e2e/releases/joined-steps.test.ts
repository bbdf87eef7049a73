// Attempts at exercise 24 that began with the five steps of version 0.14.0, whose last two are one step today.
import { describe, expect, test } from 'vitest';
import { reviewJudged } from '../../../apps/diff/review.ts';
import { folderWith } from '../../../apps/grade/sample-files.ts';
import { gitKnows } from '../../../base/git.js';
import { findExercise } from '../../../workspace/exercises/catalog.ts';
import { solutionOf } from '../../../workspace/exercises/solution.ts';
import { stubChangesFor } from '../../../workspace/exercises/work.ts';
import { ROOT } from '../../../workspace/system/paths.js';
import { command } from '../command.ts';

const exercise = findExercise('24');
const path = `${exercise.id}/${exercise.file}`;
// A copy of the repository may lack the history.
const [untouched = '', solved = ''] = ['exercises', 'solutions'].map((folder) =>
  gitKnows(ROOT, 'show', `4c7cfc5b:${folder}/${path}`),
);
const halfDone = solved
  .replace('{ Process,', '{ Process, todo,')
  .replace(/return transaction\.reads\.some.*/, "return todo('5', 'prevent write skew');");

const MAPPING =
  'Your hasWriteConflict and hasReadConflict are now one step, mayCommit, which is step 4';

describe.runIf(solved)('an attempt at 24 with five steps', () => {
  test.for([
    ['untouched', untouched, 0, "the puzzle's into TODO 5"],
    ['half done', halfDone, 80, "the puzzle's into TODO 5"],
    ['solved', solved, 100, "What you've written can stay"],
  ] as const)(
    '%s, keeps its points and is told how its steps map',
    async ([, code, points, advice]) => {
      const from = folderWith({ [path]: code });
      const printedBy = async (...args: string[]) =>
        (await command([...args, '--from', from])).stdout.replaceAll(/\s+/g, ' ');
      const tested = await printedBy('test', '24');
      expect(tested).toContain(` ${points} of 100 points`);
      for (const screen of [
        tested,
        await printedBy('hint', '24'),
        await printedBy('diff', '24', '--steps'),
      ]) {
        expect(screen).toContain(MAPPING);
        expect(screen).toContain(advice);
      }
    },
  );

  test('differs from our solution in no step once it is solved', async () => {
    const { steps } = await reviewJudged(exercise, solved, []);
    expect(new Set(steps.map(({ state }) => state))).toEqual(new Set(['same']));
  });

  test("isn't seen in today's four steps, even if their helpers have the older names", async () => {
    expect(solutionOf(exercise)).toContain('hasReadConflict');
    expect(await stubChangesFor(solutionOf(exercise), exercise)).toBeUndefined();
  });
});
