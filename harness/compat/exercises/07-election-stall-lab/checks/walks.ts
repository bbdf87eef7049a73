// Stands in for checks/walks.ts of 0.14.0, in which each walk judged the same optional rules in any guarantee.
import { listOfMoves } from '#harness';
import * as today from '../../../../../exercises/07-election-stall-lab/checks/random-walks.ts';

export {
  asALeader,
  inALongLife,
  inEveryRole,
  withAnswers,
  withoutAnswers,
  withQuestions,
} from '../../../../../exercises/07-election-stall-lab/checks/random-walks.ts';

export const withCandidates = () => today.withCandidates(today.OPTIONAL_RULES);
export const withSuccessors = () => today.withSuccessors(['transferring']);

export const anyMoves = listOfMoves(50, [
  ...today.ANYTHING,
  'a candidate asks',
  'a candidate asks',
]);
