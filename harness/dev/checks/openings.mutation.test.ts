import { describe, expect, test } from 'vitest';
import { curriculum } from '../../workspace/exercises/course.ts';
import { CORE } from '../../workspace/exercises/curriculum.ts';
import { knownMistakes } from '../../workspace/exercises/known-mistakes.ts';
import { rightAnswers } from '../../workspace/exercises/right-answers.ts';
import { withMistake } from '../../workspace/runner/run-mistake.ts';
import { isAsked } from './asked.ts';
import { judge } from '../../engine/guarantee/judge.ts';
import { guaranteesOf, withoutFirstChecks } from './guarantees-of.ts';

const core = curriculum().modules.filter(({ group, id }) => group === CORE && isAsked(id));

describe.for(core)('by itself, the opening property of $id', async (exercise) => {
  const judgeAlone = async (code: string) =>
    judge(withoutFirstChecks(await guaranteesOf(exercise, exercise.solution, code))[0]!, {
      shrinks: false,
    });
  const classics = (await knownMistakes(exercise)).filter(({ classic }) => classic);

  test.for(classics)('catches: $title', async (mistake) => {
    const { verdict, story } = await judgeAlone(withMistake(exercise, mistake));
    expect([verdict, story]).toEqual(['violated', expect.stringContaining('invariant failed')]);
  });

  test('holds for each right answer', async () => {
    for (const { title, code } of await rightAnswers(exercise))
      expect((await judgeAlone(code)).story, title).toBe('');
  });
});
