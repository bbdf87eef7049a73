// Attempts that keep Raft's term and vote under two keys, as the stubs of version 0.10.0 did.
import { describe, expect, test } from 'vitest';
import { gitKnows } from '../../base/git.js';
import { findExercise } from '../../workspace/exercises/catalog.ts';
import { ROOT } from '../../workspace/system/paths.js';
import { reviewJudged } from './review.ts';
import { withOurSteps } from './transplant.ts';

describe.each(['06', '07', '11'])('the solution of %s in version 0.10.0', (number) => {
  const exercise = findExercise(number);
  // A copy of the repository may lack the history.
  const code = gitKnows(ROOT, 'show', `13d6579e:solutions/${exercise.id}/${exercise.file}`) ?? '';

  test.runIf(code)('differs from ours in no step, nor outside the steps', async () => {
    const { steps } = await reviewJudged(exercise, code, []);
    expect(new Set(steps.map(({ state }) => state))).toEqual(new Set(['same']));
  });

  test.runIf(code)('still writes the keys that it reads once our steps are put in', () => {
    const mended = withOurSteps(
      exercise,
      code,
      exercise.steps.map((_, i) => i + 1),
    );
    expect(mended).toContain("this.disk.write('votedFor', this.votedFor)");
    expect(mended).not.toContain('termAndVote');
  });
});
