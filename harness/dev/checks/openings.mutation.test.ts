import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { knownMistakes } from '../../workspace/exercises/known-mistakes.ts';
import { rightAnswers } from '../../workspace/exercises/right-answers.ts';
import { withMistake } from '../../workspace/runner/run-mistake.ts';
import { copyOpening, hasOpening } from '../bench/copied-opening.ts';
import { ourExercises } from './asked.ts';
import { judgeOnce, loaderOf } from './judge-once.ts';
import { sampleById } from './sample.ts';

// One seed shows that a mistake can be found. `npm run bench openings` measures how reliably.

/** The solution gets all runs, and other answers only so many. */
const SAMPLED_RUNS = 200;

test.for(ourExercises)('$id opens with its main property, or says why it has none', (exercise) => {
  const hasExcuse = readFileSync(exercise.test, 'utf8').includes('// No main property to copy: ');
  expect(hasOpening(exercise)).toBe(!hasExcuse);
});

const openings = sampleById(ourExercises.filter(hasOpening), '00 01 12');

describe.for(openings)('the copied opening of $id', async (exercise) => {
  const guaranteeFor = await copyOpening(exercise, loaderOf);
  const classics = (await knownMistakes(exercise)).filter(({ classic }) => classic);

  test.for(classics.filter((each) => !each.sparesOpening))('catches: $title', async (mistake) => {
    const guarantee = await guaranteeFor(withMistake(exercise, mistake));
    const { verdict, story } = judgeOnce(guarantee, { shrinks: false });
    expect(verdict).toBe('violated');
    expect(story).toMatch(/(invariant|eventually) failed/);
  });

  test('can be violated by a classic mistake', () => {
    expect(classics.some((each) => !each.sparesOpening)).toBe(true);
  });

  test('holds for the solution, without a warning', async () => {
    const { story, slips } = judgeOnce(await guaranteeFor(readFileSync(exercise.solution, 'utf8')));
    expect({ story, slips }).toEqual({ story: '', slips: undefined });
  });

  test('holds for each right answer', async () => {
    for (const { title, code } of await rightAnswers(exercise))
      expect(judgeOnce(await guaranteeFor(code), { runs: SAMPLED_RUNS }).story, title).toBe('');
  });
});
