import { readFileSync } from 'node:fs';
import { assert, describe, expect, test } from 'vitest';
import { isOurs } from '../../workspace/exercises/curriculum.ts';
import { filesOf } from '../verify/files.ts';
import { placeOf, slipsOf } from '../verify/slip-places.ts';
import { stubOf } from '../verify/stub-of.ts';
import { askedExercises, isAll } from './asked.ts';
import { guaranteesOf, SMOKE } from './guarantees-of.ts';
import { expectNoSlips } from './no-slips.ts';
import { testWholeSolutions } from './whole-solution.ts';
import { judgeOnce } from './judge-once.ts';

// Ours take too long for the quick tier, and are in solutions.mutation.test.ts.
await testWholeSolutions(askedExercises.filter((each) => !isOurs(each)));

describe.each(askedExercises.map((exercise) => [filesOf(exercise).solution, exercise] as const))(
  '%s',
  async (_, exercise) => {
    const guarantees = await guaranteesOf(exercise, exercise.solution);
    const outcomes = guarantees.map((each) => judgeOnce(each, SMOKE));
    const code = readFileSync(exercise.solution, 'utf8');
    const { test: testFile } = filesOf(exercise);
    // Not the file, which may have somebody's attempt in it.
    const unwritten = await guaranteesOf(exercise, exercise.stub, (await stubOf(code)).code);

    // In all other cases, the whole solution's tests run, and would say the same.
    const smokeTested = isAll && isOurs(exercise) ? outcomes : [];
    test.for(smokeTested)(
      'passes the smoke test of $id, without a slip',
      async (outcome, { annotate }) => {
        assert(
          outcome.verdict === 'holds',
          `Its verdict is "${outcome.verdict}":\n${outcome.story}`,
        );
        await expectNoSlips(exercise, slipsOf(exercise, [outcome]), annotate);
      },
    );

    test('is worth 100 points', () => {
      const of = outcomes.reduce((sum, each) => sum + each.of, 0);
      assert(of === 100, `The points in ${testFile} add up to ${of}. Make that 100.`);
    });

    test.for(unwritten)('without its steps, $id is still to do', (guarantee) => {
      const { verdict, story } = judgeOnce(guarantee);
      // The solution's test has already failed with this error.
      if (outcomes.some((each) => each.id === guarantee.id && each.verdict === 'error')) return;
      const advice = `Its verdict is "${verdict}" for the stub. In ${placeOf(exercise, guarantee.id)}, let the guarantee reach a step before it judges.`;
      assert(verdict === 'to do', `${advice}\n${story}`);
    });

    test('numbers its steps 1, 2, 3 …, each with /** TODO 1: … */ above and // Step 1: … inside', () => {
      const numbers = (pattern: RegExp) => [...new Set(code.match(pattern))].map(Number);
      const steps = numbers(/(?<=\/\/ Step )\d+/g);
      expect(steps).toEqual(steps.map((_, i) => i + 1));
      expect(numbers(/(?<=TODO )\d+/g)).toEqual(steps);
    });
  },
);
