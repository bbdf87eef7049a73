// The class as the room's server describes it to its screens. Everybody may know the sums in a `ClassTally`, but only
// the instructor gets the `Classroom`, which has a `Seat` for each person.
import type { Stage } from './report.ts';

/** How far the class is. Nobody can be recognised in it. */
export interface ClassTally {
  readonly exercise: { readonly id: string; readonly title: string };
  /** The number of people at this exercise, how many of them are done, and how many are elsewhere. */
  readonly here: number;
  readonly done: number;
  readonly elsewhere: number;
  readonly guarantees: readonly GuaranteeTally[];
  /** The guarantee at which most people are stuck, if they're too many to be recognised. */
  readonly stuck?:
    | { readonly id: string; readonly promise: string; readonly count: number }
    | undefined;
}

export interface GuaranteeTally {
  readonly id: string;
  readonly promise: string;
  /** The last step that has to be written before the guarantee can hold, or 0 in an exercise without steps. */
  readonly lastStep: number;
  /** The number of people for whom the guarantee holds. */
  readonly green: number;
}

export interface Classroom extends ClassTally {
  /** People who asked for help come first, and then those who are stuck longest. */
  readonly people: readonly Seat[];
  readonly common: CommonFailure | undefined;
}

/** The guarantee that holds up the most people. */
export interface CommonFailure {
  readonly id: string;
  readonly promise: string;
  /** The number of people for whom it fails, and the number who haven't got past it for some minutes. */
  readonly red: number;
  readonly stuck: number;
  /** Whether so many are stuck that it's quicker to explain it from the front than to visit each. */
  readonly isForAll: boolean;
  /** The likeliest known mistake, with the number of people who fail like it. That may be nobody. */
  readonly mistake:
    | { readonly title: string; readonly lesson: string; readonly alike: number }
    | undefined;
}

/** A person, or a pair at one laptop. */
export interface Seat {
  /** Their id, which stays when their name changes. */
  readonly who: string;
  readonly name: string;
  readonly isAnonymous: boolean;
  readonly stage?: Stage | undefined;
  /** Undefined until they have opened an exercise. */
  readonly exercise?: string | undefined;
  /** The guarantee that doesn't hold yet, and for how many seconds. Undefined if all hold. */
  readonly at?:
    | { readonly id: string; readonly isRed: boolean; readonly seconds: number }
    | undefined;
  /** The number of seconds since they asked for help. */
  readonly waits?: number | undefined;
  readonly isStuck: boolean;
  /** Nothing was heard for a while: a closed laptop, or a network that's gone. */
  readonly isAway: boolean;
  /** Set while they show their code. It changes whenever the code or its counterexample does. */
  readonly shownVersion?: string | undefined;
}

/**
 * The share of the class's verdicts that are green, from 0 to 1, among the guarantees whose last step lies in a range.
 * Without a range, all guarantees count. Undefined if no guarantee ends in these steps.
 */
export function shareOfGreen(
  { here, guarantees }: Pick<ClassTally, 'here' | 'guarantees'>,
  fromStep = 0,
  toStep = Infinity,
): number | undefined {
  const counted = guarantees.filter(({ lastStep }) => fromStep <= lastStep && lastStep <= toStep);
  if (counted.length === 0) return undefined;
  const green = counted.reduce((sum, each) => sum + each.green, 0);
  return here === 0 ? 0 : green / (here * counted.length);
}
