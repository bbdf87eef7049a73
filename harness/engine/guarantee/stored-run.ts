// Files, tokens and links keep a run as JSON. This says which runs they can keep, and when a replay of one counts.
import type { Outcome } from './judge.ts';
import type { Failing } from './search.ts';

/** The run, unless JSON would turn it into another one. */
export function storable(failing: Failing | undefined): Failing | undefined {
  return survivesJson(failing) ? failing : undefined;
}

/** JSON can't say everything, for example Infinity. A field that's undefined is as good as none. */
function survivesJson(value: unknown): boolean {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return true;
  if (typeof value !== 'object') return Number.isFinite(value) && !Object.is(value, -0);
  if (Array.isArray(value)) return value.every(survivesJson);
  return (
    Object.getPrototypeOf(value) === Object.prototype &&
    Object.values(value).every((field) => field === undefined || survivesJson(field))
  );
}

/** Why a search has to follow the replay of a stored run, in a sentence. Undefined if the replay's outcome stands. */
export function whySearchAgain(replayed: Outcome, isOfOtherTests: boolean): string | undefined {
  const { unplayable, verdict, line } = replayed;
  if (unplayable !== undefined) return unplayable;
  // Other tests may misread a run without noticing, so only a failure of the attempt itself counts.
  const stillFails = verdict === 'violated' || (verdict === 'error' && line !== undefined);
  return isOfOtherTests && !stillFails ? CHANGED : undefined;
}

const CHANGED = 'The tests have changed since this failure, and its run is no counterexample now.';
