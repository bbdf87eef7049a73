// Validates the numeric options of `fuzz`, `fuzzing` and `modelCheck`.
import { checkKnown, refuse } from '../guarantee/system.ts';
import { show } from '../simulator/show.ts';

/** @throws RuleBroken unless each option is known, and a whole number from its least value on */
export function checkCounts(options: object, least: Readonly<Record<string, number>>): void {
  checkKnown('option', Object.keys(options), Object.keys(least));
  for (const [name, value] of Object.entries(options)) {
    const min = least[name] as number;
    if (value === undefined || (Number.isInteger(value) && value >= min)) continue;
    refuse(`${name} is ${show(value)}, but it must be a whole number${min > 0 ? ' above 0' : ''}.`);
  }
}
