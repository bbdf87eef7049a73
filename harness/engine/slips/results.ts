// Whatever a check returns is understood, refused, or reported as a slip. `who` begins a sentence.
import { recordSlip, refuseSlip } from './slips.ts';
import { usage } from './usage.ts';

/** Whatever a check finds after an `await` comes too late, so it would always hold. @throws SlipError for a promise */
export function refusePromise<T>(result: T, who: string): T {
  if (!(result instanceof Promise)) return result;
  result.catch(() => {});
  refuseSlip(`${who} returned a promise. Remove async and await from it.`, 'async');
}

/**
 * For a check that can only object by throwing. A result that looks like a verdict is a slip. It changes no verdict,
 * because `() => isBad && violated(…)` returns false when all is well.
 *
 * @throws SlipError for a promise, or a test that nothing has judged
 */
export function discardResult(result: unknown, who: string): void {
  if (refusePromise(result, who) === undefined || isPassedAssertion(result)) return;
  // A verb is found by its pattern.
  const quotes = /'.*'/.exec(who) ?? [];
  const idle = describeIdleResult(result);
  if (idle !== undefined) refuseSlip(`${who} returned ${idle}`, ...quotes);
  const report = (sentence: string) =>
    recordSlip({ sentence, quotes: [...quotes], related: 'return ' });
  if (typeof result === 'function')
    report(`${who} returns a function, which is never called. Remove the \`() =>\` before it.`);
  // A predicate is only ever true for the solution, so `verify` has to report that, too.
  else if (result === false || (result === true && usage))
    report(`${who} returns true or false, ${UNREAD}`);
  else if (typeof result === 'string' || hasSentence(result))
    report(`${who} returns a sentence, ${UNREAD}`);
}

const UNREAD = 'which changes no verdict. Call violated() to object, and return nothing.';

/** Says what a result is, and what to do, if it's a test that nothing has judged. Otherwise undefined. */
export function describeIdleResult(result: unknown): string | undefined {
  if (typeof result !== 'object' || result === null) return undefined;
  if ('__flags' in result && lacksMatcher(result))
    return 'expect(…), which checks nothing until a matcher is called, as in expect(a).toBe(b).';
  if ('run' in result && 'isAsync' in result)
    return 'a property, which never runs. Pass it to fc.assert().';
  if ('run' in result && 'kind' in result && result.kind === 'given')
    return 'a property, which never runs. Pass it to safety() or liveness().';
  if ('failed' in result && 'counterexample' in result)
    return 'the result of fc.check(), which nothing reads. Use fc.assert().';
  return undefined;
}

/** Whether a result is a list that begins with a sentence. */
export function hasSentence(result: unknown): boolean {
  return Array.isArray(result) && typeof result[0] === 'string';
}

/** Whether a result is what `expect(x).toBe(y)` returns once it has passed. */
export function isPassedAssertion(result: unknown): boolean {
  if (typeof result !== 'object' || result === null) return false;
  return '__flags' in result && !lacksMatcher(result);
}

/**
 * Chai keeps the last function of a chain in the flag `ssfi`. Without a matcher, that's the constructor, or vitest's
 * `withTest`. Chai wraps its methods in proxies, so only their prototypes can be compared.
 */
function lacksMatcher(assertion: object): boolean {
  const methods = Object.getPrototypeOf(assertion);
  const last: unknown = Reflect.get(assertion, '__flags').ssfi?.prototype;
  return last !== undefined && (last === methods || last === methods.withTest?.prototype);
}
