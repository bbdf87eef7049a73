// What the room has worked out about a person over time. A laptop only reports how things are now, so the room has to
// store this to know it after a restart.
import type { Verdict } from '../../engine/checks/verdict.ts';

export interface AttendeeProgress {
  /** A digest of the person's secret key. */
  readonly who: string;
  readonly name: string;
  readonly isAnonymous?: boolean;
  /** The exercise of their last report, and whether their screen showed its code. */
  readonly exercise: string | undefined;
  readonly isWriting: boolean;
  /** When their last report arrived, in ms of wall-clock time. */
  readonly seenAt: number;
  /** When their last report arrived, in working time. The times below are in working time, too. */
  readonly workedAt: number;
  /** The guarantee that their screen shows as failing or to do, and since when. Undefined if all hold. */
  readonly at:
    | { readonly id: string; readonly verdict: Verdict; readonly since: number }
    | undefined;
  /** When they asked for help, if they're still waiting for it. */
  readonly askedAt: number | undefined;
  /** The instructor has been there, but their laptop still asks for help. */
  readonly isHelped?: boolean;
  /** The points that their own laptop counted, by exercise. */
  readonly points: Readonly<Record<string, number>>;
}

/** All that's kept of somebody who has left, so that they have their points if they come back. */
export type LeftPoints = Pick<AttendeeProgress, 'who' | 'points'>;

export type StoredProgress = AttendeeProgress | LeftPoints;

/** Where a room keeps its people's progress: what the last room has left, and how to replace that. */
export interface ProgressStore {
  readonly stored?: readonly StoredProgress[] | undefined;
  store(all: readonly StoredProgress[]): void;
}

/** Checks an entry from the disk, where it may be damaged. */
export function isProgress(value: Partial<AttendeeProgress> | null): boolean {
  const { who, name, seenAt, workedAt, at, askedAt = 0, points } = value ?? {};
  const numbers = [seenAt, workedAt, askedAt, at === undefined ? 0 : at?.since];
  const hasPoints = points instanceof Object && Object.values(points).every(Number.isFinite);
  const hasLeft = name === undefined;
  return (
    typeof who === 'string' &&
    hasPoints &&
    (hasLeft || (typeof name === 'string' && numbers.every(Number.isFinite)))
  );
}
