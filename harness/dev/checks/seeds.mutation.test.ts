// A sample of `npm run bench seeds`: an instructor's secret seed mustn't cost a right answer any points.
import { expect, test } from 'vitest';
import { isProject } from '../../workspace/exercises/curriculum.ts';
import { judgeWithSeeds, MAX_MISS_CHANCE } from '../bench/seeds.ts';
import { ourExercises } from './asked.ts';
import { sampleById } from './sample.ts';

/** With the first, the planned runs of 06 cover too little. */
const SEEDS = [116, 3_002];

test.for(
  sampleById(
    ourExercises.filter((each) => !isProject(each)),
    '06',
  ),
)(
  'the solution of $id holds with other seeds, and none of its situations is too rare',
  async (exercise) => {
    const { failures, situations } = await judgeWithSeeds(exercise, SEEDS);
    expect(failures.map(({ story }) => story)).toEqual([]);
    expect(situations.filter(({ missChance }) => missChance > MAX_MISS_CHANCE)).toEqual([]);
  },
);
