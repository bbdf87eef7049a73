// Shows a newcomer that the kata works: the core's solutions pass, and its stubs don't. An instructor's own exercises
// are checked here, too. The other solutions are in ../checks/solutions.mutation.test.ts.
import { assert, describe, test } from 'vitest';
import { isCore, isOurs } from '../../workspace/exercises/curriculum.ts';
import { askedExercises, isAll } from '../checks/asked.ts';
import { guaranteesOf, SMOKE } from '../checks/guarantees-of.ts';
import { judgeOnce } from '../checks/judge-once.ts';
import { testStubs, testWholeSolutions } from '../checks/solution-tests.ts';

const core = askedExercises.filter(isCore);
const own = askedExercises.filter((each) => !isOurs(each));

await testWholeSolutions(own);
testStubs([...core, ...own]);

// `npm run verify NN` gives that solution all its runs instead.
describe.for(isAll ? core : [])('the solution of $id', async (exercise) => {
  test.for(await guaranteesOf(exercise, exercise.solution))(
    'passes the smoke test of $id',
    (guarantee) => {
      const { verdict, story } = judgeOnce(guarantee, SMOKE);
      assert(verdict === 'holds', `Its verdict is "${verdict}":\n${story}`);
    },
  );
});
