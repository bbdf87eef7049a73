import { expect, test } from 'vitest';
import { whereLogsAre } from '../../cli/screen/screen.ts';
import { findExercise } from '../exercises/catalog.ts';
import { declaredGuarantees } from '../exercises/declared-guarantees.ts';
import { solutionOf } from '../exercises/solution.ts';
import { judgeWithOutput } from './printed.ts';
import type { ExerciseResult } from './run.ts';

const exercise = findExercise('23');

/** Judges one run, in which s1 is told four numbers, and runs `statements` for each. */
async function judged(statements: string) {
  const code = solutionOf(exercise).replace('this.append(this.ownLog, [n]);', `$& ${statements}`);
  const [level] = await declaredGuarantees(exercise, code);
  const events = [1, 2, 3, 4].map((n) => ({ kind: 'tell', process: 's1', atMs: n, n }));
  return judgeWithOutput(level!, { replay: { values: [events], runSeed: 1, before: [4] } });
}

test('a failure shows the lines of earlier handlers, even if its story contains their text', async () => {
  const { printed } = await judged('console.log(n); if (n === 4) this.known.add(5);');
  expect(printed).toEqual(['s1: 1', 's1: 2', 's1: 3', 's1: 4']);
});

test.for([
  ['console.log(n);', '   npm run trace 23 loss'],
  ['', undefined],
] as const)(
  'a guarantee that holds with "%s" names the command %s',
  async ([statements, command]) => {
    const result = {
      exercise,
      guarantees: [await judged(statements)],
    } as unknown as ExerciseResult;
    expect(whereLogsAre(result, undefined).at(-1)).toBe(command);
  },
);
