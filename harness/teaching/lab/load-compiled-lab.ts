import { type CompiledTests, type Evaluate, moduleOf } from '../attempt/load.ts';
import type { InteractiveLab } from './interactive-lab.ts';

/** Makes a lab. That of exercise 13 can be told how exactly this machine knows the time. */
type MakeLab = (uncertainty?: object) => InteractiveLab;

/**
 * Runs a compiled `lab.ts`, in a browser's worker or in Node. Returns its function `interactiveLab`, with the exports
 * of the attempt already filled in as the first argument.
 */
export function loadCompiledLab(
  script: CompiledTests,
  attempt: Record<string, unknown>,
  evaluate: Evaluate,
): MakeLab {
  const { interactiveLab } = moduleOf(script, evaluate)(attempt) as {
    interactiveLab: (attempt: object, uncertainty?: object) => InteractiveLab;
  };
  return interactiveLab.bind(undefined, attempt);
}
