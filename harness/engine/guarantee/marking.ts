import type { Verdict } from './verdict.ts';

/** How a guarantee counts, where all or nothing would charge one slip at every guarantee that meets it. */
export interface Marking {
  /**
   * It earns half of its points, rounded down, if a run fails only after its check's fixed `examples` have passed, or if
   * it only fails because of another guarantee. A run that runs away or breaks a rule of the brief earns nothing.
   * Code that does nothing must fail those examples.
   */
  readonly partialCredit?: boolean;
  /** The most points for the whole exercise while this guarantee earns nothing. */
  readonly capIfZero?: number;
  /** The most points for the whole exercise if the code is unsafe, whichever guarantee shows that. */
  readonly capIfUnsafe?: number;
}

interface Scored {
  readonly verdict: Verdict;
  readonly points: number;
  readonly of: number;
  readonly marking?: Marking | undefined;
}

/** Whether a guarantee holds, or is still to do and holds with `todo()` as an empty body. */
export function passes({ verdict, points, of }: Scored): boolean {
  return verdict === 'holds' || (verdict === 'to do' && points > 0 && points >= of);
}

/** The points of a guarantee that works in part. They're whole, as the room and Classroom 50 need them. */
export function partialCreditOf({ of, marking }: Pick<Scored, 'of' | 'marking'>): number {
  return marking?.partialCredit ? Math.floor(of / 2) : 0;
}
