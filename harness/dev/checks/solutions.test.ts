import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, describe, expect, test } from 'vitest';
import { isOurs } from '../../workspace/exercises/curriculum.ts';
import { run } from '../../workspace/runner/run.ts';
import { filesOf } from '../verify/files.ts';
import { placeOf, slipsOf } from '../verify/slip-places.ts';
import { stubOf } from '../verify/stub-of.ts';
import { askedExercises, isQuick } from './asked.ts';
import { guaranteesOf, judge } from './guarantees-of.ts';
import { withBrowser } from './in-browser.ts';
import { expectNoSlips } from './no-slips.ts';
import { answersTo, vacuityOf } from './vacuity.ts';
import { ROOT } from '../../workspace/system/paths.js';

const sameInBrowser = await withBrowser();
/** As `npm test` judges them. The quick tier only gives ours their examples, a few runs and the first states. */
const inFull = askedExercises.filter((each) => !isQuick || !isOurs(each));
const solved = await run(inFull, { from: join(ROOT, 'solutions') });

describe.each(askedExercises.map((exercise) => [filesOf(exercise).solution, exercise] as const))(
  '%s',
  async (_, exercise) => {
    const outcomes =
      solved.find((result) => result.exercise.id === exercise.id)?.guarantees ??
      (await guaranteesOf(exercise, exercise.solution)).map((each) => judge(each, { quick: true }));
    const code = readFileSync(exercise.solution, 'utf8');
    const { test: testFile } = filesOf(exercise);
    // Not the file, which may have somebody's attempt in it.
    const unwritten = await guaranteesOf(exercise, exercise.stub, (await stubOf(code)).code);

    test.for(outcomes)('holds: $id', async (outcome) => {
      assert(outcome.verdict === 'holds', `Its verdict is "${outcome.verdict}":\n${outcome.story}`);
      // Only states are worth counting twice.
      await sameInBrowser(exercise, code, [outcome], outcome.explored === undefined);
    });

    test('has no slip in its checks', async ({ annotate }) => {
      // The mistakes of all our exercises take too long for the quick tier.
      if (!inFull.includes(exercise))
        return expectNoSlips(exercise, slipsOf(exercise, outcomes), annotate);
      const slips = await vacuityOf(
        exercise,
        await answersTo(exercise),
        isOurs(exercise) ? 'names' : 'lines',
      );
      await expectNoSlips(exercise, slips, annotate);
    });

    test('is worth 100 points', () => {
      const of = outcomes.reduce((sum, each) => sum + each.of, 0);
      assert(of === 100, `The points in ${testFile} add up to ${of}. Make that 100.`);
    });

    test.for(unwritten)('without its steps, $id is still to do', (guarantee) => {
      const { verdict, story } = judge(guarantee);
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
