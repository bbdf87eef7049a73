import { type FaultPlan, lengthOf } from '../engine/faults/plan.ts';
import { tellsOfRejection } from '../engine/guarantee/bugs.ts';
import { pictureOf, storyOf } from '../engine/guarantee/judge.ts';
import type { RandomRuns } from '../engine/guarantee/random-runs.ts';
import type { Found } from '../engine/guarantee/random-search.ts';
import { scheduleOf } from '../engine/guarantee/search.ts';
import { count } from '../engine/simulator/show.ts';
import { wrap } from '../engine/text/wrap.ts';
import type { KeptRun } from './fuzz-options.ts';
import { messageFor } from './outcome.ts';
import { saveInCache } from './picture.ts';
import { addWording } from './wording.ts';

/** The counterexample as text, with its `run`. */
export function errorOf(check: RandomRuns, found: Found, run: KeptRun): Error {
  const { values, failure } = found;
  const failing = failure.ranAway ? { ...found, values: [] } : found;
  const schedule = failure.how === 'to do' ? [] : scheduleOf(check, failure, failing);
  if (failure.trace) addWording(failure.trace);
  const story = storyOf({ id: 'test', promise: '' }, failure, schedule, { isLong: true });
  const lines = [messageFor({ story, picture: pictureOf('', failure, []) })];
  const file = failure.trace && saveInCache(() => `${JSON.stringify(run, undefined, 2)}\n`, 'json');
  if (file !== undefined) lines.push(` For { replay }: ${file}\n`);
  const isRejection = tellsOfRejection(failure.sentence);
  if (failure.how === 'error' && isRejection && run.calls.length > 0)
    lines.push('\n If a call may fail like this, allow it with mayReject.\n');
  const longestMs = Math.max(0, ...(values[1] as FaultPlan).map(lengthOf));
  if (run.isStorm && longestMs > run.durationMs / 20) {
    const advice = `This takes a fault of ${count(longestMs)} ms. If your code needn't survive one that long, set { maxFaultMs }.`;
    lines.push(`\n ${wrap(advice, 78).join('\n ')}\n`);
  }
  return Object.assign(new Error(lines.join('')), { run });
}
