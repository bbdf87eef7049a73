import { describe, expect, test } from 'vitest';
import { inSequence, partsOf } from '../../engine/guarantee/given.ts';
import type { Guarantee } from '../../engine/guarantee/guarantee.ts';
import { curriculum } from '../../workspace/exercises/course.ts';
import { CORE } from '../../workspace/exercises/curriculum.ts';
import { knownMistakes } from '../../workspace/exercises/known-mistakes.ts';
import { rightAnswers } from '../../workspace/exercises/right-answers.ts';
import { withMistake } from '../../workspace/runner/run-mistake.ts';
import { isAsked } from './asked.ts';
import { guaranteesOf, judge } from './guarantees-of.ts';

/** The property that opens a test file, without the check that comes before it in its guarantee. */
function openingAmong(guarantees: readonly Guarantee[]): Guarantee {
  for (const { check, ...guarantee } of guarantees)
    if (check.kind === 'given' && check.parts)
      return { ...guarantee, covers: {}, check: inSequence(() => partsOf(check).slice(1)) };
  throw new Error('No guarantee has a second check.');
}

const core = curriculum().modules.filter(({ group, id }) => group === CORE && isAsked(id));

describe.for(core)('by itself, the opening property of $id', async (exercise) => {
  const judgeAlone = async (code: string) =>
    judge(openingAmong(await guaranteesOf(exercise, exercise.solution, code)), { shrinks: false });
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
