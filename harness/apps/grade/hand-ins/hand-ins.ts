// The first stage of `npm run grade`: finds whom to grade. Those are the people in the folders and archives on the
// command line, or the people in the results that earlier runs have saved with --json.
import { UserError } from '../../../base/user-error.js';
import { formatPath } from '../../../workspace/exercises/typed-path.ts';
import { isForeign } from '../../../workspace/exercises/foreign-code.ts';
import { areResults, type GradingJob } from '../job.ts';
import { joinResults, type Results } from '../parts.ts';
import { formatsIn } from '../reports/formats.ts';
import { type Checkout, checkoutsAmong, type FoundCheckouts } from './checkouts.ts';
import { UNKNOWN_CODE_PAGE } from './guessed-names.ts';

export interface HandIns {
  /** Those to judge. None for this checkout, or for saved results. */
  readonly checkouts: readonly Checkout[];
  readonly found: FoundCheckouts;
  /** The saved results, if those were given in place of hand-ins. */
  readonly earlier: Results | undefined;
  /** Whether the folder is one student's upload to Gradescope. */
  readonly isOneUpload: boolean;
}

/** @throws UserError if the only folder isn't there, or a report for one person would have several */
export async function findHandIns({
  typed,
  options,
  roster,
  decisions,
  list,
  say,
}: GradingJob): Promise<HandIns> {
  const earlier = areResults(typed) ? joinResults(typed) : undefined;
  const isOneUpload = options.gradescope !== undefined && typed.length === 1 && !earlier && !roster;
  const found = await (earlier
    ? checkoutsAmong([])
    : checkoutsAmong(typed, roster, { ...decisions, isOneUpload }));
  // An assignment only lists such sentences on the instructor's page, but its table may show the guessed names.
  if (decisions.table)
    for (const sentence of found.leftOut.filter((it) => it.endsWith(`, ${UNKNOWN_CODE_PAGE}.`)))
      say(sentence);
  const isForOne = formatsIn(options).length > 0;
  // A copy that somebody keeps in their checkout is no second person.
  const isOneCheckout = typed.length === 1 && found.checkouts[0]?.checkout === typed[0];
  const checkouts = isForOne && isOneCheckout ? found.checkouts.slice(0, 1) : found.checkouts;
  const [only] = checkouts;
  if (checkouts.length === 1 && only?.folder instanceof UserError && only.checkout === typed[0]) {
    list(found.leftOut);
    throw only.folder;
  }
  if (isForOne && ((earlier?.checkouts ?? checkouts).length > 1 || options.part !== undefined))
    throw new UserError(ONE_ONLY, `npm run grade ${formatPath(typed[0] ?? '.')} -- --json`);
  return { checkouts, found, earlier, isOneUpload };
}

/** Whether it's other people's code, which has to run in the sandbox. */
export function isStrangers({ folder }: Checkout): boolean {
  return typeof folder === 'string' && isForeign(folder);
}

const ONE_ONLY = "A JUnit report and an autograder's results are for one checkout.";
