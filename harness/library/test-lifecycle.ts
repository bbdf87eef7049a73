// What `fuzz` and `modelCheck` both do around their search: wait for their turn, install and remove the hooks into
// Node, and report the result with its warnings.
import { takeEmptyResult } from '../engine/system/empty-results.ts';
import { type AnySystem, refuse } from '../engine/system/system.ts';
import { allowRich } from '../engine/simulator/plain-data.ts';
import { relativePath, whereIn } from '../engine/simulator/stack.ts';
import { wrap } from '../engine/text/wrap.ts';
import './barrier/exits.ts';
import './barrier/file-writers.ts';
import './barrier/sqlite.ts';
import { restoreDateStandIn } from './stand-ins/mocked-date.ts';
import { standInForProcess } from './stand-ins/process.ts';
import { warnings, withWarnings } from './warnings.ts';
import { withLoopWatchdog } from './watchdog.ts';
import {
  adviseOn,
  closeBarrier,
  describeConnection,
  isAllowed,
  reopenBarrier,
  takeCharge,
} from './barrier/barrier.ts';
import { waitForBusyConnections } from './barrier/busy-connections.ts';
import { followOrigins } from './barrier/origins.ts';

/**
 * Runs one test at a time, because all simulations share the hooks into Node. `run` can pass functions to `cleanUp`,
 * which are called when the test ends. An error's stack points to the place that called `caller`. If the result says
 * what was `tried`, that's printed, so that nobody takes a pass for more than it is.
 */
export function runExclusively<T extends object>(
  caller: (...args: never[]) => unknown,
  run: (cleanUp: (...undos: (() => void)[]) => void) => T | Promise<T>,
): Promise<T> {
  takeCharge();
  const failure = new Error();
  Error.captureStackTrace(failure, caller);
  const frames = failure.stack?.replace(/^.*/, '');
  const undos: (() => void)[] = [];
  const undoAll = () => undos.splice(0).forEach((undo) => undo());
  const begin = async () => {
    followOrigins(false);
    callersStack = frames;
    restoreDateStandIn();
    undos.push(standInForProcess());
    return run((...more) => undos.push(...more));
  };
  const result = Promise.all([queue, preparations])
    .then(async () => {
      warnings.clear();
      const passed = await behindBarrier(() => {
        undos.push(allowRich());
        return withLoopWatchdog(begin, undoAll).finally(undoAll);
      });
      if ('tried' in passed)
        console.log(withWarnings(wrap(`${caller.name} passed ${passed.tried}`, 80).join('\n')));
      return passed;
    })
    .catch(({ message: report, run: value }: Error & { run?: object }) => {
      const message = withWarnings(report);
      // Not enumerable, or test runners would print it below the message.
      Object.defineProperty(failure, 'run', { value });
      throw Object.assign(failure, { message, stack: `Error: ${message}${frames}` });
    });
  queue = result.catch(() => {});
  // A promise of its own, so that Node reports the failure if nobody awaits it.
  return result.then();
}

/** Runs a test while no real traffic leaves. @throws Error if a client has tried to send something in the background */
async function behindBarrier<T>(run: () => Promise<T>): Promise<T> {
  for (const each of await waitForBusyConnections())
    if (!isAllowed(each.address))
      warnings.add(
        `Warning: ${describeConnection(each)} had no answer yet when the test began. ${adviseOn(each)}`,
      );
  closeBarrier();
  const [outcome] = await Promise.allSettled([run()]);
  // The timers that came due in the meantime should fail this test, and not the next one.
  followOrigins(true);
  await new Promise((resolve) => setTimeout(() => setImmediate(resolve), 2));
  const stops = reopenBarrier();
  const fatal = outcome.status === 'fulfilled' ? stops.find(({ isNew }) => isNew) : undefined;
  for (const each of stops) if (each !== fatal) warnings.add(`Warning: ${each.sentence}`);
  if (outcome.status === 'rejected') throw outcome.reason;
  if (fatal) throw new Error(wrap(fatal.sentence, 80).join('\n'));
  return outcome.value;
}

/** Runs a migration, which needs real connections, while no test runs. Several migrations may overlap. */
export function runBetweenTests(prepare: () => Promise<void>): Promise<void> {
  const result = queue.then(prepare);
  preparations = Promise.allSettled([preparations, result]);
  return result;
}

/** Saved when this module loads, because a test may install fake timers. */
const { setImmediate, setTimeout } = globalThis;
let preparations: Promise<unknown> = Promise.resolve();
/** Where the running test has called `fuzz` or `modelCheck`. */
let callersStack: string | undefined;
let queue: Promise<unknown> = Promise.resolve();

/** Fails a test in which nothing broke, if its `invariant` or its `eventually` has judged nothing. */
export function refuseEmptyResult(system: AnySystem): void {
  const sentence = takeEmptyResult(system, relativePath(whereIn(callersStack)));
  if (sentence !== undefined) refuse(sentence);
}
