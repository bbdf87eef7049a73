// Refuses misspelt names in what people pass to a function. They would otherwise be ignored, and a test would pass
// without the check that its author asked for.
import { RuleBroken } from './rule-broken.ts';
import { show } from './show.ts';

/** @throws RuleBroken if one of the names isn't known. `noun` says what they name, such as 'fault' */
export function checkKnown(noun: string, names: readonly string[], known: readonly string[]): void {
  for (const name of names)
    if (!known.includes(name))
      throw new RuleBroken(
        `There's no ${noun} ${show(name)}, only ${known.join(', ')}.`,
        'nowhere',
      );
}

/** @throws RuleBroken unless `options` is an object whose keys are all known */
export function checkOptionNames(options: unknown, known: readonly string[]): void {
  if (typeof options !== 'object' || options === null)
    throw new RuleBroken(
      `The options have to be an object such as { ${known[0]}: … }, and not ${show(options)}.`,
      'nowhere',
    );
  checkKnown('option', Object.keys(options), known);
}
