import { memoizeLast } from '../build/scans.ts';
import { markFor, type PageExercise } from '../exercise.ts';
import { judgeCode } from '../judge/judge-code.ts';

/** How long one guarantee may take. */
const TIMEOUT_MS = 30_000;

/** Whether some code is green. The lab can't ask Build, which may never have seen it. */
export const passesTestsOnPage = memoizeLast(async (exercise: PageExercise, code: string) => {
  const { outcomes, end } = await judgeCode(exercise, code, TIMEOUT_MS);
  return end.kind === 'done' && markFor(exercise, code, outcomes).points === 100;
});
