import { expect, test } from 'vitest';
import { compileTests } from '../../workspace/exercises/compiled-tests.ts';
import { ourExercises } from './asked.ts';

test.for(ourExercises)(
  "$id's checks read nothing that keeps their verdicts out of the store",
  async (exercise) => {
    expect((await compileTests(exercise)).hasOutsideInputs).toBe(false);
  },
);
