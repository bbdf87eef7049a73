import type { Verdict } from '../../engine/guarantee/verdict.ts';

/** The room as a whole. Nobody can be recognised in it, so it's for everybody. */
export interface Overview {
  /** Where people come in, without `http://`. */
  readonly address: string;
  readonly exercise: { readonly id: string; readonly title: string };
  readonly shown: Shown;
  /** What's left of the exercise's time, and of the break if there is one. */
  readonly seconds?: number | undefined;
  readonly restSeconds?: number | undefined;
  /** The number of people at this exercise, how many of them are done, and how many are elsewhere. */
  readonly here: number;
  readonly done: number;
  readonly elsewhere: number;
  readonly guarantees: readonly GuaranteeTally[];
  /** While the room catches the bugs of that exercise. */
  readonly contest?: ContestScore | undefined;
}

/** What the instructor has put on the projector. */
export type Shown =
  | { readonly kind: 'room' | 'break' | 'outages' }
  | { readonly kind: 'deck'; readonly name: string };

export interface ContestScore {
  /** What our own best run catches. */
  readonly record: number;
  /** Its text comes when the time is up. Until then, others would copy it. */
  readonly best?: { readonly bugs: number; readonly rows: number; readonly run?: string };
}

export interface GuaranteeTally {
  readonly id: string;
  readonly promise: string;
  /** For how many people it holds. */
  readonly green: number;
  /** How many are stuck at it. It's 0 for one or two, who'd feel pointed at. */
  readonly stuck: number;
}

/** What only the instructor sees. */
export interface Desk extends Overview {
  /** The address of the projector's page. */
  readonly screen: string;
  /** Games run the solutions, so a room with a hand-out has none. */
  readonly hasGames: boolean;
  readonly people: readonly Seat[];
  /** What several people are stuck at, and the command that shows it on stage. */
  readonly common: readonly {
    readonly id: string;
    readonly stuck: number;
    readonly show: string;
  }[];
  /** How many attempts were collected, whose weren't, and the command that grades them. */
  readonly collected?:
    | { readonly count: number; readonly missing: readonly string[]; readonly next: string }
    | undefined;
  /** With the minutes for writing, which the clock counts. */
  readonly exercises: readonly { readonly id: string; readonly minutes: number }[];
}

/** A person, or a pair at one laptop. */
export interface Seat {
  readonly name: string;
  readonly isAnonymous: boolean;
  readonly exercise: string;
  readonly verdicts: readonly Verdict[];
  /** The guarantee that doesn't hold yet, and for how many seconds. Undefined if all hold. */
  readonly at?:
    | { readonly id: string; readonly verdict: Verdict; readonly seconds: number }
    | undefined;
  /** The number of seconds since they asked for help. */
  readonly waits?: number | undefined;
  readonly isStuck: boolean;
  /** Nothing was heard for a while: a closed laptop, or a network that's gone. */
  readonly isAway: boolean;
  readonly shown?: { readonly code: string; readonly story: string } | undefined;
}
