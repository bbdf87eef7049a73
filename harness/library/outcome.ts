import type { Check } from '../engine/guarantee/given.ts';
import { judge, type Outcome } from '../engine/guarantee/judge.ts';
import { checkKnown, refuse } from '../engine/guarantee/system.ts';
import { allowRich } from '../engine/simulator/plain-data.ts';
import { withSettings } from '../engine/simulator/run-settings.ts';
import { show } from '../engine/simulator/show.ts';
import { wrap } from '../engine/text/wrap.ts';
import { standInForProcess } from './stand-in-process.ts';
import { stoppingLoops } from './watchdog.ts';
import { savePicture } from './picture.ts';

/**
 * Runs one test at a time, because all simulations share the hooks into Node. An error points to the place that called
 * `caller`.
 */
export function test<T>(
  caller: (...args: never[]) => unknown,
  run: (cleanUp: (...undos: (() => void)[]) => void) => T | Promise<T>,
): Promise<T> {
  const failure = new Error();
  Error.captureStackTrace(failure, caller);
  const frames = failure.stack?.replace(/^.*/, '');
  const undos: (() => void)[] = [];
  const undoAll = () => undos.splice(0).forEach((undo) => undo());
  const begin = async () => {
    remarks.clear();
    undos.push(standInForProcess());
    return run((...more) => undos.push(...more));
  };
  const result = queue
    .then(() => undos.push(allowRich()))
    .then(() => stoppingLoops(begin, undoAll))
    .catch(({ message: story, run: value }: Error & { run?: object }) => {
      const message = withRemarks(story);
      // Not enumerable, or test runners would print it below the story.
      Object.defineProperty(failure, 'run', { value });
      throw Object.assign(failure, { message, stack: `Error: ${message}${frames}` });
    })
    .finally(undoAll);
  queue = result.catch(() => {});
  // A promise of its own, so that Node reports the failure if nobody awaits it.
  return result.then();
}

let queue: Promise<unknown> = Promise.resolve();

/** Sentences that go below the result of the running test, whether it passes or fails. */
export const remarks = new Set<string>();

function withRemarks(text: string): string {
  const lines = [...remarks].flatMap((remark) => remark.split('\n'));
  return [text, ...lines.map((line) => wrap(line, 80).join('\n'))].join('\n');
}

export function outcomeOf(check: Check): Outcome {
  const guarantee = { id: 'test', promise: '', points: 0, runs: 1, covers: {}, check };
  return withSettings({ awaits: false }, () =>
    judge({ ...guarantee, kind: 'safety' }, { trace: true }),
  );
}

/** The story of a failure, and the path of its picture. */
export function messageFor(outcome: Pick<Outcome, 'story' | 'picture'>): string {
  // Without its heading, because the test has a name of its own.
  const story = outcome.story
    .slice(outcome.story.indexOf('\n\n'))
    .replaceAll(/^ {1,2}/gm, '')
    .trim();
  const file = outcome.picture && savePicture(outcome.picture, story);
  return file === undefined ? `${story}\n` : `${story}\n\n For the browser: ${file}\n`;
}

/** Prints what was tried, so that nobody takes a pass for more than it is. */
export function passed(checker: string, tried: string): string {
  console.log(withRemarks(wrap(`${checker} passed ${tried}`, 80).join('\n')));
  return tried;
}

/** @throws RuleBroken unless each option is known, and a whole number from its least value on */
export function checkCounts(options: object, least: Readonly<Record<string, number>>): void {
  checkKnown('option', Object.keys(options), Object.keys(least));
  for (const [name, value] of Object.entries(options)) {
    const min = least[name] as number;
    if (value === undefined || (Number.isInteger(value) && value >= min)) continue;
    refuse(`${name} is ${show(value)}, but it must be a whole number${min > 0 ? ' above 0' : ''}.`);
  }
}
