// Checks a position that comes from a window or from the disk, where it may be damaged or belong to another plan.
import * as v from 'valibot';
import type { DayPlan } from '../plan/stop.ts';
import { type DayPosition, findStop, isArrival, type StopVisit } from './position.ts';
import { FiniteNumber, Count } from '../../../teaching/attempt/parse-json.ts';

/** Whether the value is a position, and the plan has all of its stops. */
export function isDayPosition(plan: DayPlan, value: unknown): value is DayPosition {
  return v.is(Position, value) && [value.at, ...value.earlier].every((visit) => fits(plan, visit));
}

export function isStopVisit(plan: DayPlan, value: unknown): value is StopVisit {
  return v.is(Visit, value) && fits(plan, value);
}

function fits(plan: DayPlan, { stop, timer, restTimer, origin }: StopVisit): boolean {
  const planned = plan.stops.find(({ id }) => id === stop);
  const mayBeDetour = planned === undefined || isArrival(planned);
  return (
    findStop(plan, stop) !== undefined &&
    (origin ? mayBeDetour && fits(plan, origin) : planned !== undefined) &&
    [timer, restTimer].every((each) => !each || findStop(plan, each.stop)?.clock !== undefined)
  );
}

const Timer = v.object({ stop: v.string(), startedAt: FiniteNumber, endsAt: FiniteNumber });

const Visit: v.GenericSchema<StopVisit> = v.object({
  stop: v.string(),
  fragment: v.union([Count, v.literal('last')]),
  arrivedAt: FiniteNumber,
  startedAt: v.optional(FiniteNumber),
  timer: v.optional(Timer),
  restTimer: v.optional(Timer),
  taught: v.array(v.string()),
  origin: v.optional(v.lazy(() => Visit)),
});

const Position: v.GenericSchema<DayPosition> = v.object({
  revision: Count,
  at: Visit,
  earlier: v.array(Visit),
  visited: v.optional(v.array(v.string())),
  rest: v.object({ from: FiniteNumber, until: FiniteNumber, earlierMs: FiniteNumber }),
});
