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
 */
export function discardResult(result: unknown, who: string): void {
  if (refusePromise(result, who) === undefined || isPassedAssertion(result)) return;
  // A verb is found by its pattern.
  const quotes = /'.*'/.exec(who) ?? [];
  const report = (sentence: string) =>
    recordSlip({ sentence, quotes: [...quotes], related: 'return ' });
  if (typeof result === 'function')
    report(`${who} returns a function, which is never called. Remove the \`() =>\` before it.`);
  // A predicate is only ever true for the solution, so `verify` has to report that, too.
  else if (result === false || (result === true && usage))
    report(`${who} returns true or false, ${UNREAD}`);
  else if (typeof result === 'string' || hasSentence(result))
    report(`${who} returns a sentence, ${UNREAD}`);
  else if (typeof Object(result).run === 'function' && Object(result).kind === 'given')
    report(`${who} returns a property, which never runs. Pass that to safety() or liveness().`);
}

const UNREAD = 'which changes no verdict. Call violated() to object, and return nothing.';

/**
 * For an invariant, a rule or an obligation: its sentence and its evidence, or undefined if it doesn't object.
 *
 * @throws SlipError if the result means neither
 */
export function objectionIn<Evidence>(
  result: string | readonly [string, ...Evidence[]] | undefined | void,
  name: string,
): readonly [string, ...Evidence[]] | undefined {
  if (!result || isPassedAssertion(result)) return undefined;
  if (typeof result === 'string') return [result];
  if (hasSentence(result)) return result;
  const who = name === '' ? 'A rule' : `The function '${name}'`;
  refusePromise(result, who);
  refuseSlip(`${who} has to return a sentence if it objects, and otherwise nothing.`, name);
}

function hasSentence(result: unknown): boolean {
  return Array.isArray(result) && typeof result[0] === 'string';
}

/** What `expect(x).toBe(y)` returns once it has passed. */
function isPassedAssertion(result: unknown): boolean {
  return '__flags' in Object(result);
}
