// The data that the room's server sends to its two screens. The projector gets an `Overview`, which only has sums. The
// instructor's page gets a `Desk`, which adds a `Seat` for each person. Both are polled, whereas `Projected` is pushed.
import type { Projection, DayStop } from './plan/stop.ts';
import type { Classroom, ClassTally, Seat } from './seat.ts';

/** The room as a whole. Nobody can be recognised in it, so it's for everybody. */
export interface Overview extends ClassTally {
  /** The stamp of the room's build. A window with another one reloads. */
  readonly build: string;
  /** People get a hand-out, so other screens get neither the slides nor the code that the instructor types. */
  readonly hidesSolutions: boolean;
  /** Where people come in, without `http://`. */
  readonly address: string;
  /** The score, while the room plays "Catch the bugs" for this exercise. */
  readonly contest?: ContestScore | undefined;
}

/** What the instructor has put on the projector. It has no notes, so it's for everybody. */
export interface Projected {
  readonly shown: Projection;
  readonly fragment: SlideFragment;
  readonly clock: RoomClock | undefined;
}

/** How many of a slide's steps are revealed. */
export type SlideFragment = number | 'last';

export interface RoomClock {
  readonly kind: NonNullable<DayStop['clock']>;
  /** What's left, and when that's over in wall-clock time. */
  readonly seconds: number;
  readonly endsAt: number;
  /** Whether the clock belongs to the stop that's shown. Otherwise it goes on in the projector's corner. */
  readonly isHere: boolean;
}

export interface ContestScore {
  /** The number of bugs that the kata's own best run catches. */
  readonly record: number;
  /** The room's best run. Its text is only sent once the time is up, because others would copy it. */
  readonly best?: { readonly bugs: number; readonly rows: number; readonly run?: string };
}

/** What only the instructor sees. */
export interface Desk extends Overview, Classroom {
  /** The address of the projector's page whose keys steer the day. */
  readonly screen: string;
  /** The number of public screens that are connected. */
  readonly otherScreens: number;
  /** Whether there's anything that beginning the day again would forget. */
  readonly hasBegun: boolean;
  /** The open collection, and the command that grades it. */
  readonly collected?: (CollectionTally & { readonly next: string }) | undefined;
}

/** Whose code the instructor has. Each person counts in one of the three. */
export interface CollectionTally {
  /** The number of people whose hand-in is the code that they have now. */
  readonly upToDate: number;
  /** The names of those who have changed their code since they handed it in. */
  readonly older: readonly string[];
  /** The names of those who have handed in nothing, or not everything, with the reason if it's known. */
  readonly missing: readonly string[];
}

/** Somebody in the question "Merge two entries". */
export interface MergeEntry extends Pick<Seat, 'who' | 'name' | 'isAway'> {
  readonly hasHandedIn: boolean;
}
