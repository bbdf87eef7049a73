import { readFileSync } from 'node:fs';
import { assert, describe, test } from 'vitest';
import { type Exercise, SOLUTIONS } from '../../workspace/exercises/catalog.ts';
import { isOurs } from '../../workspace/exercises/curriculum.ts';
import { run } from '../../workspace/runner/run.ts';
import { filesOf } from '../verify/files.ts';
import { SMOKE } from './guarantees-of.ts';
import { withBrowser } from './in-browser.ts';
import { examineOnce } from './judge-once.ts';
import { expectNoSlips } from './no-slips.ts';
import { answersTo, vacuityOf } from './vacuity.ts';

/** Declares the slow tests of some solutions: all their runs, as `npm test` judges them, and the search for vacuous checks. */
export async function testWholeSolutions(exercises: readonly Exercise[]): Promise<void> {
  if (exercises.length === 0) return;
  const sameInBrowser = await withBrowser();
  for (const { exercise, guarantees } of await run(exercises, { from: SOLUTIONS }))
    describe(`${filesOf(exercise).solution} with all runs`, () => {
      test.for(guarantees)('holds: $id', async (outcome) => {
        const { verdict, story, explored } = outcome;
        assert(verdict === 'holds', `Its verdict is "${verdict}":\n${story}`);
        // Only states are worth counting twice.
        const code = readFileSync(exercise.solution, 'utf8');
        await sameInBrowser(exercise, code, [outcome], explored ? {} : SMOKE);
      });

      test('has no slip in its checks', async ({ annotate }) => {
        const grain = isOurs(exercise) ? 'names' : 'lines';
        const answers = await answersTo(exercise);
        const slips = await examineOnce(exercise, ['vacuity', grain, answers], () =>
          vacuityOf(exercise, answers, grain),
        );
        await expectNoSlips(exercise, slips, annotate);
      });
    });
}
