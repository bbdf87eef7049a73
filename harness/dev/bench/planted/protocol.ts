import type { FuzzOptions } from '../../../library/index.ts';

/** A right protocol, with bugs that can be switched on one at a time. */
export interface Protocol<Bug extends string = string> {
  readonly name: string;
  readonly bugs: readonly Bug[];
  /** Fuzzes the version with this bug, or the right one. */
  test(bug: Bug | undefined, options: FuzzOptions): Promise<unknown>;
}

export const ALL_BUT_CLOCK = ['lose', 'duplicate', 'delay', 'partition', 'pause', 'crash'] as const;
