// An id usually selects one test, and a second test with that name is `name:2`. The id of a test group selects all tests
// with its name, both in the given test file and in people's own files.
import { UserError } from '../../base/user-error.js';
import { OWN_TESTS, YOUR_RUNS } from '../../engine/contracts/game.ts';
import { type Exercise, numberOf } from '../exercises/catalog.ts';
import { hasGame } from '../exercises/game.ts';

interface TestGroup {
  /** The error that says how to add the group's first test. Undefined if the exercise offers no way to. */
  readonly emptyError: (exercise: Exercise) => UserError | undefined;
}

const pastedRuns: TestGroup = {
  emptyError(exercise) {
    if (!hasGame(exercise)) return undefined;
    return new UserError(
      `There's no run of yours in exercises/${exercise.id}/${OWN_TESTS} yet.`,
      `npm run catch ${numberOf(exercise)}`,
    );
  },
};

export const TEST_GROUPS: ReadonlyMap<string, TestGroup> = new Map([[YOUR_RUNS, pastedRuns]]);
