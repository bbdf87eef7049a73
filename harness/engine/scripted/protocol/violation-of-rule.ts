import { readInvariantResult } from '../../guarantee/invariant-result.ts';
import { isAssertion, sentenceOf } from '../../guarantee/verdict.ts';
import { checkLineIn } from '../../simulator/stack.ts';
import type { Trace } from '../../simulator/trace.ts';
import type { Fact, History, Rule, Typed } from './history.ts';

/** Asks an invariant, a rule or an obligation about a fact. A failed assertion counts like a sentence that it returns. */
export function violationOfRule<M extends Typed, S>(
  rule: Rule<M, S>,
  fact: Fact<M>,
  history: History<M, S>,
  next: S,
  trace?: Trace,
  name?: string,
): ReturnType<Rule<M, S>> {
  try {
    const result = rule(fact, history, next, trace);
    return result === undefined
      ? result
      : readInvariantResult(result, rule, name ?? rule.name, 'holds');
  } catch (error) {
    if (!isAssertion(error)) throw error;
    const line = checkLineIn(error.stack);
    return [`${sentenceOf(error)}${line ? `\nat ${line}` : ''}`];
  }
}
