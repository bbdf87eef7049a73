// What `fuzz` and `modelCheck` both do around their search: wait for their turn, install and remove the hooks into
// Node, and report the result with its warnings.
import { takeEmptyResults } from '../engine/guarantee/system/empty-results.ts';
import type { AnySystem } from '../engine/guarantee/system.ts';
import { allowRich } from '../engine/simulator/plain-data.ts';
import { relativePath, whereIn } from '../engine/simulator/stack.ts';
import { wrap } from '../engine/text/wrap.ts';
import { standInForProcess } from './stand-ins/process.ts';
import { withLoopWatchdog } from './watchdog.ts';

/**
 * Runs one test at a time, because all simulations share the hooks into Node. `run` can pass functions to `cleanUp`,
 * which are called when the test ends. An error's stack points to the place that called `caller`.
 */
export function runExclusively<T>(
  caller: (...args: never[]) => unknown,
  run: (cleanUp: (...undos: (() => void)[]) => void) => T | Promise<T>,
): Promise<T> {
  const failure = new Error();
  Error.captureStackTrace(failure, caller);
  const frames = failure.stack?.replace(/^.*/, '');
  const undos: (() => void)[] = [];
  const undoAll = () => undos.splice(0).forEach((undo) => undo());
  const begin = async () => {
    warnings.clear();
    callersStack = frames;
    undos.push(standInForProcess());
    return run((...more) => undos.push(...more));
  };
  const result = queue
    .then(() => undos.push(allowRich()))
    .then(() => withLoopWatchdog(begin, undoAll))
    .catch(({ message: report, run: value }: Error & { run?: object }) => {
      const message = withWarnings(report);
      // Not enumerable, or test runners would print it below the message.
      Object.defineProperty(failure, 'run', { value });
      throw Object.assign(failure, { message, stack: `Error: ${message}${frames}` });
    })
    .finally(undoAll);
  queue = result.catch(() => {});
  // A promise of its own, so that Node reports the failure if nobody awaits it.
  return result.then();
}

/** Where the running test has called `fuzz` or `modelCheck`. */
let callersStack: string | undefined;
let queue: Promise<unknown> = Promise.resolve();

/** Sentences that go below the result of the running test, whether it passes or fails. */
export const warnings = new Set<string>();

function withWarnings(text: string): string {
  const lines = [...warnings].flatMap((warning) => warning.split('\n'));
  return [text, ...lines.map((line) => wrap(line, 80).join('\n'))].join('\n');
}

/** Prints what was tried, so that nobody takes a pass for more than it is. */
export function printPass(checker: string, system: AnySystem, tried: string): string {
  for (const { sentence, line = relativePath(whereIn(callersStack)) } of takeEmptyResults(system))
    warnings.add(`Warning: ${line ? `${line}: ` : ''}${sentence}`);
  console.log(withWarnings(wrap(`${checker} passed ${tried}`, 80).join('\n')));
  return tried;
}
