import { type FaultPlan, lengthOf } from '../engine/faults/plan.ts';
import { tellsOfRejection } from '../engine/guarantee/bugs.ts';
import { pictureOf } from '../engine/guarantee/judge.ts';
import type { RandomRuns } from '../engine/guarantee/random-runs.ts';
import type { Found } from '../engine/guarantee/random-search.ts';
import { scheduleOf } from '../engine/guarantee/search.ts';
import { count } from '../engine/simulator/show.ts';
import { wrap, wrapInto } from '../engine/text/wrap.ts';
import type { KeptRun } from './fuzz-options.ts';
import { remarks } from './outcome.ts';
import { saveInCache, savePicture } from './picture.ts';
import { storyOf, WIDTH } from './story.ts';
import { addWording } from './wording.ts';

/** The counterexample as text that fits on one screen, with its `run`. */
export function errorOf(check: RandomRuns, found: Found, run: KeptRun): Error {
  const { failure } = found;
  const failing = failure.ranAway ? { ...found, values: [] } : found;
  const schedule = failure.how === 'to do' ? [] : scheduleOf(check, failure, failing);
  if (failure.trace) addWording(failure.trace);
  const advice = adviceFor(found, run).flatMap((text) => wrap(text, WIDTH - 2));
  // The remarks would be added below the message, however many they are.
  const remarked = wrapInto(
    [...remarks].join('\n').replaceAll('\n\n', '\n'),
    WIDTH,
    MAX_REMARK_LINES,
  ).filter(Boolean);
  remarks.clear();
  const story = storyOf(failure, schedule, HEIGHT - FOOT_LINES - advice.length - remarked.length);
  const picture = pictureOf('', failure, []);
  const page = picture && savePicture(picture, story);
  const file = failure.trace && saveInCache(() => `${JSON.stringify(run, undefined, 2)}\n`, 'json');
  const foot = [page && `For the browser: ${page}`, file && `For { replay }: ${file}`, ...advice]
    .flatMap((line) => (line ? ` ${line}\n` : []))
    .concat(remarked.join('\n'))
    .join('');
  return Object.assign(new Error(`${story}\n${foot && `\n${foot}`}`), { run });
}

function adviceFor({ failure, values }: Found, run: KeptRun): readonly string[] {
  const advice: string[] = [];
  if (failure.how === 'error' && tellsOfRejection(failure.sentence) && run.calls.length > 0)
    advice.push('If a call may fail like this, allow it with mayReject.');
  const longestMs = Math.max(0, ...(values[1] as FaultPlan).map(lengthOf));
  if (run.isStorm && longestMs > run.durationMs / 20)
    advice.push(
      `This takes a fault of ${count(longestMs)} ms. If your code needn't survive one that long, set { maxFaultMs }.`,
    );
  return advice;
}

const HEIGHT = 40;
/** Two paths, with an empty line before them and one at the end. */
const FOOT_LINES = 4;
const MAX_REMARK_LINES = 11;
