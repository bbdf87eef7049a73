// A slip is a mistake in the checks, not in the code under test, that would leave something untested: a misspelt name, or a
// cell that's taken for a remark. `npm run verify` reports slips with their place.

export interface Slip {
  readonly sentence: string;
  /**
   * Texts to search the source for, to find the slip's line, the most telling first. Compiled checks have no line
   * numbers.
   */
  readonly quotes: readonly string[];
  /** A text of a second line that may be the cause, which `verify` names if it finds one. */
  readonly related?: string | undefined;
  /** Where the check is declared, or else its `SearchTarget`, as a file and a line. */
  readonly line?: string | undefined;
  /**
   * Whether `verify` only warns about this in people's own checks, even if they have asked for
   * `slips: fail`.
   */
  readonly isTolerated?: boolean | undefined;
  /** Whether it says what a search has left untested of the code that was judged. That only matters for a solution. */
  readonly isAboutAttempt?: boolean | undefined;
}

/** Ends a check that has a slip. Its verdict is *error*. */
export class SlipError extends Error {}

/**
 * Records a slip, and lets the check go on. Its verdict stays the same.
 */
export function noteSlip(sentence: string, ...quotes: readonly string[]): void {
  recordSlip({ sentence, quotes });
}

/** Like `noteSlip`, for a slip with further fields. */
export function recordSlip(slip: Slip): void {
  noted?.set(`${slip.line} ${slip.sentence}`, slip);
}

/** Records a slip, and ends the check. @throws SlipError always */
export function refuseSlip(sentence: string, ...quotes: readonly string[]): never {
  noteSlip(sentence, ...quotes);
  throw new SlipError(sentence);
}

/** Runs a check, and returns its result with the slips that it recorded. */
export function withSlips<T>(check: () => T): readonly [result: T, slips: readonly Slip[]] {
  const outer = noted;
  const own = (noted = new Map());
  try {
    return [check(), [...own.values()]];
  } finally {
    noted = outer;
  }
}

/** The slips of the check that `withSlips` is running, without duplicates. Outside of it, slips aren't kept. */
let noted: Map<string, Slip> | undefined;
