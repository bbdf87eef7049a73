import { findLoadError } from '../../teaching/attempt/load-exports.ts';
import { CannotLoad } from '../../engine/checks/missing-code.ts';
import { ToDo } from '../../teaching/attempt/todo.ts';
import { RuleBroken } from '../../engine/simulator/rule-broken.ts';
import { checkLineIn, whereIn } from '../../engine/simulator/stack.ts';
import { RunStopped } from '../../engine/simulator/event-loop.ts';
import type { AttemptError } from '../../teaching/lab/tables.ts';

/** Turns an attempt's error into a sentence with its place, for labs and live runs, which have no story. */
export function troubleOf(error: unknown): AttemptError {
  const cause = error instanceof RunStopped ? error.cause : error;
  if (cause instanceof ToDo) return { step: cause.step, sentence: cause.message };
  const marked = findLoadError(error);
  if (marked !== undefined) return { sentence: `${marked[0]} (${marked[1]})` };
  if (!(error instanceof Error)) return { sentence: String(error) };
  const knows = cause instanceof CannotLoad || cause instanceof RuleBroken;
  const { stack } = cause as Error;
  const where = knows ? cause.where : (whereIn(stack) ?? checkLineIn(stack));
  return { sentence: `${error.message}${where === undefined ? '' : ` (${where})`}` };
}
