import type { Outcome } from '../../teaching/guarantee/judge.ts';
import { originalOf } from '../../workspace/exercises/copied-attempts.ts';
import { attemptIn } from '../../workspace/exercises/attempts-folder.ts';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { record } from '../../workspace/runner/record.ts';
import { width } from '../../workspace/terminal/plain.ts';
import { explanation } from './explanation.ts';

/** For text that scrolls: the whole story, with the code as it ran. */
export async function wholeExplanation(
  exercise: Exercise,
  outcome: Outcome,
  from: string | undefined,
): Promise<string> {
  const recording = await record(exercise, outcome, { from });
  const path = originalOf(attemptIn(from, exercise));
  return explanation(outcome, { path, recording }, { rows: Infinity, columns: width() }).join('\n');
}
