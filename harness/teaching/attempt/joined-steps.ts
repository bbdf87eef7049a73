// A release may join several steps into the function that used to call them. An older attempt still has those steps as
// functions of their own, which today's stub lacks, so only this list tells them from an author's own functions.

export interface JoinedSteps {
  /** The function of today's step. In the older stub, it was given. */
  readonly into: string;
  /** The functions of the older steps, in their order. */
  readonly parts: readonly string[];
  /** How to follow today's task in the older file. */
  readonly advice: string;
}

export const JOINED_STEPS: readonly JoinedSteps[] = [
  // Exercise 24, up to version 0.14.0.
  {
    into: 'Database.mayCommit',
    parts: ['Database.hasWriteConflict', 'Database.hasReadConflict'],
    advice:
      "Leave mayCommit as it is: the rule for snapshot isolation goes into TODO 4, and the puzzle's into TODO 5. Both return true to refuse a commit, so swap true and false when you follow the task.",
  },
];

/** The function that stands for this one in today's steps. Usually that's the function itself. */
export function todaysFunctionOf(name: string): string {
  return JOINED_STEPS.find(({ parts }) => parts.includes(name))?.into ?? name;
}
