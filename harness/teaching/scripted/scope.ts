// A first draft that lacks one rule should only fail the guarantees that are about that rule. So a table or a walk names
// the rules that judge it, and leaves the others out. Nothing gets past the tests in that way: if a rule that's left out
// breaks, guarantee/judge.ts plays the run again for the guarantee that states it.
import { Broken, isObjection } from '../../engine/checks/verdict.ts';
import { settings } from '../../engine/simulator/run-settings.ts';
import { type NamedRule, nameOfRule } from '../guarantee/rule-names.ts';

/** The invariants, rules and obligations that judge one run. */
export class Scope {
  /** Whether the run has taken a turn that its script doesn't expect, so that the later rows may no longer fit. */
  hasLeftTheScript = false;
  /** Undefined if all rules judge the run. */
  readonly #names: readonly string[] | undefined;

  constructor(rules?: readonly NamedRule[]) {
    this.#names = rules?.map(nameOfRule);
  }

  get isNarrowed(): boolean {
    return this.#names !== undefined;
  }

  /** Whether breaking this rule fails the run. The optional rules of the running guarantee always do. */
  judges(name: string): boolean {
    if (this.#names === undefined) return true;
    if (settings.onlyInvariant !== undefined) return name === settings.onlyInvariant;
    return (
      this.#names.includes(name) ||
      (settings.judges ?? []).some((rule) => nameOfRule(rule) === name)
    );
  }

  /** Call this in place of a failure, if the run breaks a rule that it doesn't judge. */
  leaveOut(name: string): void {
    this.hasLeftTheScript = true;
    firstLeftOut ??= name;
  }

  /**
   * Runs a check that knows nothing of scopes, and leaves out its failure unless the run judges that rule. The check ends
   * there all the same, so don't go on with it once the run `hasLeftTheScript`.
   *
   * @param unnamed the rule for a failure that names none. By default, such a failure always counts.
   */
  within(check: () => void, unnamed?: string): void {
    try {
      check();
    } catch (error) {
      const name = (error instanceof Broken ? error.objection.name : undefined) ?? unnamed;
      if (!isObjection(error) || name === undefined || this.judges(name)) throw error;
      this.leaveOut(name);
    }
  }
}

let firstLeftOut: string | undefined;

/** Runs a search. Returns its result, and the first rule that broke in a run which doesn't judge it. */
export function withLeftOutRule<Result>(search: () => Result): [Result, string | undefined] {
  const outer = firstLeftOut;
  firstLeftOut = undefined;
  try {
    return [search(), firstLeftOut];
  } finally {
    firstLeftOut = outer;
  }
}
