import fc from 'fast-check';
import { beginCase } from '../simulator/redirect-console.ts';
import { settings, worlds } from '../simulator/run-settings.ts';
import { running } from '../simulator/running.ts';
import { show } from '../simulator/show.ts';
import { Falsified } from './verdict.ts';

/** `fc.assert` for test files: with the kata's seed, and a counterexample unless the reporter has a story of its own. */
export function assertProperty(
  property: fc.IProperty<unknown[]>,
  options: fc.Parameters<unknown[]> = {},
): void {
  if (property.isAsync() && running.check !== '')
    throw new Error("A guarantee can't wait for fc.asyncProperty(). Use fc.property().");
  const reporter = (details: fc.RunDetails<unknown[]>) => {
    const { failed, counterexample, errorInstance: cause } = details;
    const before = worlds.last;
    if (counterexample !== null && !property.isAsync()) {
      // Shrinking may have ended with a case that passes, and its output would mislead.
      beginCase();
      fc.check(property, {
        seed: details.seed,
        examples: [counterexample],
        numRuns: 1,
        endOnFailure: true,
      });
    }
    const trace = worlds.last === before ? undefined : worlds.last;
    try {
      if (options.reporter) return options.reporter(details);
    } catch (error) {
      if (error !== cause) throw error;
    }
    if (counterexample !== null)
      throw Object.assign(new Falsified(counterexample.map(show).join(', '), { cause }), {
        traceOf: () => trace,
      });
    if (failed) throw new Error(fc.defaultReportMessage(details));
  };
  return fc.assert(property, { seed: settings.walkSeed, ...options, reporter });
}
