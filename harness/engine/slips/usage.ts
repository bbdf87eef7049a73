import type { Slip } from './slips.ts';

/**
 * Finds vacuous checks by one rule: whatever a check declares or looks for has to be used in some run. An attempt may
 * do without a timer or a row, so this changes no verdict, and only `npm run verify` keeps these books.
 */
export class Usage {
  /** The id of the guarantee that's being judged. */
  guarantee = '';
  /** Whether the solution is being judged. A known mistake can use things, but declares none. */
  isSolution = true;
  /** Whether the running table has been made wrong on purpose. */
  isProvoking = false;
  /** Which invariants, rules and obligations judge. The first to object ends a run, and so can mask the others. */
  isOn: (name: string) => boolean = () => true;
  readonly #declared = new Map<string, { slip: Slip; guarantee: string; chancesLeft: number }>();
  readonly #used = new Set<string>();

  /** Says that `key` has to be used. If that's a matter of luck, it only counts once it has had so many `chances`. */
  declare(key: string, slip: Slip, chances = 1): void {
    if (!this.isSolution) return;
    const entry = this.#declared.get(key) ?? {
      slip,
      guarantee: this.guarantee,
      chancesLeft: chances,
    };
    entry.chancesLeft--;
    this.#declared.set(key, entry);
  }

  use(key: string): void {
    this.#used.add(key);
  }

  isUsed(key: string): boolean {
    return this.#used.has(key);
  }

  /** The slip of each key that no run has used, with the first guarantee that declared it. */
  get unused(): readonly (Slip & { readonly key: string; readonly guarantee: string })[] {
    return [...this.#declared]
      .filter(([key, { chancesLeft }]) => chancesLeft <= 0 && !this.#used.has(key))
      .map(([key, { slip, guarantee }]) => ({ ...slip, key, guarantee }));
  }

  /** Keeps the books while a guarantee is judged. */
  during<T>(guarantee: string, judge: () => T): T {
    this.guarantee = guarantee;
    // oxlint-disable-next-line typescript/no-this-alias -- the engine reports to this variable
    usage = this;
    try {
      return judge();
    } finally {
      usage = undefined;
    }
  }
}

/** Undefined unless `verify` is judging. */
export let usage: Usage | undefined;
