// Answers the instructor's click on Code. Comparing odd text can take very long, so it happens in a thread with a
// deadline, while the room goes on serving the class. The code is neither run nor stored.
import { stripVTControlCharacters } from 'node:util';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { isTooOdd } from '../../../teaching/attempt/steps.ts';
import { programFile } from '../../../workspace/build/programs.js';
import { numberOf, outages } from '../../../workspace/exercises/catalog.ts';
import { isProject } from '../../../workspace/exercises/curriculum.ts';
import { hintsOf } from '../../../workspace/exercises/hints.ts';
import { focusOf, isRed } from '../../../workspace/runner/focus.ts';
import type { RoomReport } from '../report.ts';
import { codeVersionOf, reportedVerdicts, type Room } from '../room.ts';
import type { CodeComparison, CodeReview } from './code-review.ts';
import type { ShownAttempt } from './compare-shown-code.ts';
import { failureFactsOf } from '../../../engine/counterexample/failure-facts.ts';
import { drawBlocks } from '../../../workspace/terminal/markdown.ts';

/** The code that somebody shows, compared with the solution if that's possible within the deadline. */
export async function reviewShownCode(
  room: Room,
  who: string,
  deadlineMs = DEADLINE_MS,
): Promise<CodeReview> {
  const person = room.people.find((each) => each.who === room.idOf(who));
  if (person?.report.shown?.outage !== undefined) return reviewOutage(person.report);
  const exercise = room.tasks.get(person?.report.exercise ?? '');
  if (person?.report.shown === undefined || exercise === undefined) return { kind: 'not shown' };
  const { story } = person.report.shown;
  const code = person.report.shown.code.replaceAll('\r\n', '\n');
  const verdicts = reportedVerdicts(exercise, person.report);
  // A laptop only sends one story, and prefers a short one to that of the first red guarantee.
  const heading = story.trimStart().split(/\s+/, 2);
  const focus = focusOf(verdicts, verdicts.find(({ id }) => heading.includes(id))?.id);
  // If the code doesn't load, every guarantee has that story, and then no step should be blamed.
  const isOfAll = verdicts.every(({ verdict }) => verdict === 'error');
  const outcomes = verdicts.map((each) => ({
    ...each,
    story: isOfAll || each === focus ? story : '',
  }));
  const points = person.points[exercise.id];
  const of = exercise.guarantees.reduce((sum, each) => sum + each.points, 0);
  const nudge = focus && !isOfAll ? hintsOf(exercise).get(focus.id)?.[0] : undefined;
  return {
    kind: 'shown',
    subject: `Exercise ${numberOf(exercise)}`,
    codeVersion: codeVersionOf(person.report),
    code,
    story,
    mark: points === undefined ? undefined : { points, of },
    focus: focus && { id: focus.id, isRed: isRed(focus), sentence: sentenceOf(story) },
    hint: nudge && stripVTControlCharacters(drawBlocks(nudge.blocks, Infinity).join('\n')),
    comparison: await compareInThread({ exercise, code, outcomes }, deadlineMs),
  };
}

/** A report has no verdicts on an outage, so only its story tells whether the repair works. */
function reviewOutage(report: RoomReport): CodeReview {
  const { code = '', story = '', outage } = report.shown ?? {};
  const known = outages().find(({ id }) => id === outage);
  return {
    kind: 'shown',
    subject: known ? `The outage ${known.id}` : 'An outage',
    codeVersion: codeVersionOf(report),
    code,
    story,
    mark: undefined,
    focus: story === '' ? undefined : { id: '', isRed: true, sentence: sentenceOf(story) },
    comparison: { kind: 'none', why: 'An outage has no steps to compare.' },
  };
}

/** For code that doesn't load, a browser sends a bare sentence. */
function sentenceOf(story: string): string {
  return story.includes('\n') ? failureFactsOf({ story }).sentence : story;
}

async function compareInThread(attempt: ShownAttempt, deadlineMs: number): Promise<CodeComparison> {
  const why = findObstacle(attempt);
  if (why !== undefined) return { kind: 'none', why };
  const thread = new Worker(await programFile('comparingThread'), {
    workerData: attempt,
    execArgv: [],
    resourceLimits: { maxOldGenerationSizeMb: MAX_HEAP_MB },
  });
  const signal = AbortSignal.timeout(deadlineMs);
  // An error that comes after the deadline would otherwise end the room.
  thread.on('error', () => {});
  try {
    const [comparison] = (await once(thread, 'message', { signal })) as [CodeComparison];
    return comparison;
  } catch (error) {
    const outcome = signal.aborted ? 'took too long.' : `failed: ${(error as Error).message}`;
    return { kind: 'none', why: `The comparison ${outcome}` };
  } finally {
    void thread.terminate();
  }
}

function findObstacle({ exercise, code }: ShownAttempt): string | undefined {
  if (!existsSync(exercise.solution)) return 'This folder has no solution to compare it with.';
  if (isProject(exercise)) return 'A project has no steps to compare.';
  return isTooOdd(code) ? 'This code has a line that is too long to compare.' : undefined;
}

/** About as long as somebody waits for a click, and several times what a real attempt takes on a busy laptop. */
const DEADLINE_MS = 10_000;
/** Pairing thousands of lines takes a large table, which mustn't use up the laptop's memory. */
const MAX_HEAP_MB = 256;
