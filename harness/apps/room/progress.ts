// What the room has worked out about a person over time. A laptop only reports how things are now, so the room has to
// store this to know it after a restart.
import * as v from 'valibot';
import { FiniteNumber, SentVerdict } from '../../teaching/attempt/parse-json.ts';

export type AttendeeProgress = v.InferOutput<typeof AttendeeProgress>;
const AttendeeProgress = v.object({
  /** The person's id (see `digestOfKey`). */
  who: v.string(),
  name: v.string(),
  isAnonymous: v.optional(v.boolean()),
  /** The exercise of their last report, and whether their screen showed its code. */
  exercise: v.optional(v.string()),
  isWriting: v.optional(v.boolean()),
  /** When their last report arrived, in ms of wall-clock time. */
  seenAt: FiniteNumber,
  /** When their last report arrived, in working time. The times below are in working time, too. */
  workedAt: FiniteNumber,
  /** The guarantee that their screen shows as failing or to do, and since when. Undefined if all hold. */
  at: v.optional(v.object({ id: v.string(), verdict: SentVerdict, since: FiniteNumber })),
  /** When they asked for help, if they're still waiting for it. */
  askedAt: v.optional(FiniteNumber),
  /** The instructor has been there, but their laptop still asks for help. */
  isHelped: v.optional(v.boolean()),
  /** The points that their own laptop counted, by exercise. */
  points: v.record(v.string(), FiniteNumber),
});

/** All that's kept of somebody who has left, so that they have their points if they come back. */
export type LeftPoints = v.InferOutput<typeof LeftPoints>;
const LeftPoints = v.strictObject(v.pick(AttendeeProgress, ['who', 'points']).entries);

/** A browser or a checkout of somebody who has joined more than once, and whom the instructor has merged. */
export type MergedLaptop = v.InferOutput<typeof MergedLaptop>;
const MergedLaptop = v.object({
  laptop: v.string(),
  /** The id of its owner. */
  who: v.string(),
  /** The name in its last report. Only a change of that renames the owner, or their laptops would take turns. */
  typedName: v.string(),
});

export type StoredProgress = v.InferOutput<typeof StoredProgress>;
export const StoredProgress = v.union([AttendeeProgress, LeftPoints, MergedLaptop]);

/** Where a room keeps its people's progress: what the last room has left, and how to replace that. */
export interface ProgressStore {
  readonly stored?: readonly StoredProgress[] | undefined;
  store(all: readonly StoredProgress[]): void;
}
