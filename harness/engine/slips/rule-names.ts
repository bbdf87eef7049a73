import type { Slip } from './slips.ts';

/** The names that the checks of one test file can report, and that its guarantees may refer to. */
export class RuleNames {
  readonly invariants = new Set<string>();
  /** Rules of the brief and obligations. Breaking one isn't unsafe. */
  readonly rules = new Set<string>();
  /** Whether the file has a `Protocol`, which declares names. Only then is an unknown name an error. */
  isStrict = false;

  /** The names in a guarantee's options that nothing in its file defines. `ids` are the file's guarantees. */
  slipsIn(options: NamingOptions, ids: readonly string[]): readonly Slip[] {
    const unknown = (option: keyof NamingOptions, known: readonly string[], advice = '') =>
      (options[option] ?? [])
        .filter((name) => !known.includes(name))
        .map((name) => ({
          sentence: `Its option ${option} names '${name}', which doesn't exist. Known: ${known.join(', ') || 'none'}.${advice}`,
          quotes: [`'${name}'`],
        }));
    return [
      ...unknown('invariants', [...this.invariants], DECLARE_IT),
      ...unknown('explains', [...this.invariants, ...this.rules], DECLARE_IT),
      ...unknown('restsOn', ids),
    ];
  }
}

type NamingOptions = {
  readonly [Option in 'invariants' | 'explains' | 'restsOn']?: readonly string[] | undefined;
};

const DECLARE_IT = ' If a check reports that name itself, list it in declareRules().';

/** The names of the test file that's being loaded. */
export let ruleNames = new RuleNames();

export function beginRuleNames(): RuleNames {
  return (ruleNames = new RuleNames());
}

/**
 * Declares the names that a check passes to `violates` (`invariants`), or to `breaksRule` and `owes` (`rules`), so that
 * guarantees can refer to them. Call it at the top of that check's file. A `Protocol` declares the names of its own functions.
 */
export function declareRules(names: {
  readonly invariants?: readonly string[];
  readonly rules?: readonly string[];
}): void {
  for (const name of names.invariants ?? []) ruleNames.invariants.add(name);
  for (const name of names.rules ?? []) ruleNames.rules.add(name);
}
