// An `invariant` or an `eventually` that returns nothing holds, since it may fail by throwing. But `leader?.isReady` is
// undefined just when something is wrong. No run can tell the two apart, so a search in which it has never asserted
// anything is no pass.
import { checkLineIn, relativePath, whereIn } from '../simulator/stack.ts';
import { declaringLineOf } from '../checks/invariant-result.ts';

type Predicate = (...args: never[]) => unknown;
const NAMES = ['invariant', 'eventually'] as const;

/** For each function that has returned nothing: whether it has asserted something in one of those calls. */
const haveAsserted = new WeakMap<Predicate, boolean>();

export function recordEmptyResult(predicate: Predicate, hasAsserted: boolean): void {
  if (!haveAsserted.get(predicate)) haveAsserted.set(predicate, hasAsserted);
}

/**
 * After a search in which nothing broke: the complaint about a function that has judged nothing, if there's one. The
 * next search starts afresh.
 *
 * @param otherLine is named if the function's own line can't be found
 */
export function takeEmptyResult(
  system: { readonly [Name in (typeof NAMES)[number]]?: Predicate },
  otherLine?: string,
): string | undefined {
  const idle = NAMES.find((name) => system[name] && haveAsserted.get(system[name]) === false);
  for (const name of NAMES) if (system[name]) haveAsserted.delete(system[name]);
  if (idle === undefined) return undefined;
  const line = lineOf(system[idle]!) ?? otherLine;
  return `${idle}${line ? ` (${line})` : ''} returned undefined, and no expect() ran in it. That may be a missing value, as in leader?.isReady, so it's no pass. Return true when all is well, and otherwise false or a sentence.`;
}

/** A function is only on a stack while it runs, so this calls it with arguments that throw as soon as they're read. */
function lineOf(predicate: Predicate): string | undefined {
  const stop = () => {
    throw new Error('read');
  };
  const tripwire = new Proxy({}, { get: stop, ownKeys: stop }) as never;
  try {
    predicate(tripwire, tripwire, tripwire);
  } catch (error) {
    const { stack } = Object(error);
    return checkLineIn(stack) ?? relativePath(whereIn(stack));
  }
  return declaringLineOf(predicate);
}
