import { describe, expect, test } from 'vitest';
import { tourFile } from '../../workspace/exercises/catalog.ts';
import { knownMistakes } from '../../workspace/exercises/known-mistakes.ts';
import { rightAnswers } from '../../workspace/exercises/right-answers.ts';
import { solutionOf } from '../../workspace/exercises/solution.ts';
import { unwrittenStub } from '../../workspace/exercises/stub-in-git.ts';
import { withMistake } from '../../workspace/runner/run-mistake.ts';
import { ourExercises } from './asked.ts';
import { tourWith } from './guarantees-of.ts';
import { examineOnce } from './judge-once.ts';
import { sampleById } from './sample.ts';

const toured = sampleById(ourExercises.filter(tourFile), '02 06');

/** The tour of 05 begins with p1's phase 1, so for this answer it can only say what it was waiting for. */
const WITHOUT_FIRST_SCENE = 'skips phase 1 in the lowest ballot';

describe.for(toured)('the tour of $id', (exercise) => {
  test('plays to its end with each right answer', async () => {
    const { length } = (await tourWith(exercise, solutionOf(exercise))).scenes;
    for (const { title, code } of await rightAnswers(exercise)) {
      if (title === WITHOUT_FIRST_SCENE) continue;
      const { trouble, scenes } = await tourWith(exercise, code);
      expect.soft([trouble, scenes.length], title).toEqual([undefined, length]);
    }
  });

  test('says that the stub is still to be written', async () => {
    const { trouble } = await tourWith(exercise, unwrittenStub(exercise));
    expect(trouble).toMatch(/^You haven't written/);
  });

  test('says what it was waiting for with a known mistake, and its script never throws', async () => {
    const codes = (await knownMistakes(exercise)).map((each) => withMistake(exercise, each));
    const troubles = await examineOnce(exercise, ['tour', codes], async () => {
      const all = [];
      for (const code of codes) all.push((await tourWith(exercise, code)).trouble ?? '');
      return all;
    });
    expect(troubles).toContainEqual(expect.stringContaining('was waiting for'));
    expect(troubles.filter((trouble) => trouble.startsWith('The check threw'))).toEqual([]);
  });
});
