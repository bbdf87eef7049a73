import type { Outcome } from '../../../../teaching/guarantee/judge.ts';
import type { PageExercise } from '../exercise.ts';
import type { ThreadMessage } from '../worker.ts';
import { Tests } from './tests.ts';

/** Judges code that needn't be in the editor, in a worker of its own. `end` is the report that ended the job. */
export function judgeCode(
  { tests, file }: PageExercise,
  code: string,
  timeoutMs: number,
  skipsTodo = false,
): Promise<{ readonly outcomes: readonly Outcome[]; readonly end: ThreadMessage }> {
  return new Promise((resolve) => {
    const outcomes = new Map<string, Outcome>();
    const worker = new Tests((report) => {
      if (report.kind === 'judged') outcomes.set(report.outcome.id, report.outcome);
      if (report.kind === 'judged' || report.kind === 'judging') return;
      worker.close();
      resolve({ outcomes: [...outcomes.values()], end: report });
    });
    const attempt = { code, path: file };
    worker.run({ tests, attempt, skipsTodo, first: undefined, ask: undefined }, timeoutMs);
  });
}
