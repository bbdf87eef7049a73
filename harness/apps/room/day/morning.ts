// What a night does to the day, whether the room was started again or left running.
import type { DayPlan, DayStop } from '../plan/stop.ts';
import {
  type DayPosition,
  firstPosition,
  isArrival,
  MS_PER_MINUTE,
  nextRevision,
  plannedVisit,
  stopAt,
  stopsOfDay,
  type StopVisit,
  UNPLANNED_BREAK,
  workingTime,
} from './position.ts';

/** Whether a night has passed since the last move. A class that merely works past midnight goes on. */
export function isOvernight({ rest }: DayPosition, now: number): boolean {
  const isSameDate = new Date(rest.from).toDateString() === new Date(now).toDateString();
  return !isSameDate && now - rest.from > NIGHT_MS;
}

/**
 * The position after a night. People arrive, and Next continues where the class left off. If nothing was left to teach
 * that day, they arrive for the agenda's next one.
 */
export function nextMorning(plan: DayPlan, position: DayPosition, now: number): DayPosition {
  const last = stopAt(plan, plannedVisit(position.at));
  const yesterday = stopsOfDay(plan, last);
  const following = plan.stops[plan.stops.indexOf(yesterday.at(-1)!) + 1];
  const isOver = !yesterday.slice(yesterday.indexOf(last) + 1).some(({ exercise }) => exercise);
  return isOver && following && !isArrival(last)
    ? atArrival(plan, position, now, following)
    : atArrival(plan, position, now, yesterday[0], placeToContinue(plan, position.at));
}

/** A day that hasn't begun, but remembers what was taught and shown. With an `origin`, Next continues there. */
export function atArrival(
  plan: DayPlan,
  position: DayPosition,
  now: number,
  arrival?: DayStop,
  origin?: StopVisit,
): DayPosition {
  const { timer, taught } = position.at;
  const first = firstPosition(plan, now, arrival);
  const detour = origin && { timer, origin: { ...origin, timer, startedAt: undefined } };
  return {
    ...first,
    at: { ...first.at, taught, ...detour },
    revision: nextRevision(position, now),
    visited: position.visited,
    rest: { ...first.rest, earlierMs: now - workingTime(position, now) },
  };
}

/** The last visit that wasn't only for a break or for the address. Undefined if the day was still at its arrival. */
export function placeToContinue(plan: DayPlan, visit: StopVisit): StopVisit | undefined {
  const stop = stopAt(plan, visit);
  if (stop !== UNPLANNED_BREAK && !isArrival(stop)) return visit;
  return visit.origin && placeToContinue(plan, visit.origin);
}

export const NIGHT_MS = 5 * 60 * MS_PER_MINUTE;
