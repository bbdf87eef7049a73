// Says where in the kata somebody is.
import { STAGE_WORDS } from '../../report.ts';
import type { ClassTally, Seat } from '../../seat.ts';

/** Whether somebody has the code of the class's exercise in front of them. */
export function isAtTask({ exercise, stage = 'build', isAway }: Seat, tally: ClassTally): boolean {
  return !isAway && exercise === tally.exercise.id && stage === 'build';
}

export function isOutsideExercise({ stage }: Seat): boolean {
  return stage === 'home' || stage === 'outage' || stage === 'catch';
}

/** Such as `02 Learn`, `home page` or `away`. */
export function describeWhereabouts(seat: Seat): string {
  const { stage, exercise, isAway } = seat;
  if (isAway) return 'away';
  const place = stage === undefined ? 'terminal' : STAGE_WORDS[stage];
  return exercise === undefined || isOutsideExercise(seat)
    ? place
    : `${exercise.slice(0, 2)} ${place}`;
}
