// A failing run is stored as JSON in files, tokens and links, so that it can be shown again without a search. This file
// decides which runs can be stored that way, and whether a replay still counts after the tests have changed.
import type { Outcome } from './judge.ts';
import type { Failing } from '../../engine/search/search-result.ts';

/** The run, unless JSON would turn it into another one. */
export function keepIfStorable(failing: Failing | undefined): Failing | undefined {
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

/**
 * The warning for a terminal or a page that shows a search's result in place of a stored failure. Undefined if
 * `replayed`, the outcome of the stored run or else of the stored seed, is about the run that failed.
 */
export function otherRunWarning(
  stored: Failing | undefined,
  replayed: Outcome,
  isOfOtherTests: boolean,
): string | undefined {
  // An example's runs are in the tests, and unwritten code has none.
  if (stored === undefined && replayed.verdict === 'to do') return undefined;
  if (stored === undefined && replayed.kind === 'example')
    return isOfOtherTests ? EXAMPLE_CHANGED : undefined;
  const why = stored ? whySearchAgain(replayed, isOfOtherTests) : ONLY_SEED;
  return why && `${why} So we search again with its seed, and may find another run.`;
}

const EXAMPLE_CHANGED =
  'The tests have changed since this failure, so we play their example as it is now.';
const ONLY_SEED = 'This failure was stored without its run.';
const CHANGED = 'The tests have changed since this failure, and its run is no counterexample now.';
