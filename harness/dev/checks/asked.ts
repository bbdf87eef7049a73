// Tells the tests in this folder which exercises and outages to check, and how. `npm run verify` passes that on in
// environment variables (see ../verify/tests.ts). Without them, everything is checked.
import { exercises, outages } from '../../workspace/exercises/catalog.ts';
import { filesOf, read } from '../verify/files.ts';
import { isOurs } from '../../workspace/exercises/curriculum.ts';

/** The ids of the only exercises to check: that of `npm run verify NN`, or those that `--changed` has found. */
const only = process.env['KATA_ONLY']?.split('/');

/** Whether the harness is checked, too, and not only some exercises. */
export const isAll = only === undefined;

/**
 * Whether verdicts are compared with those in a browser. That's skipped in the quick tier, and for single exercises,
 * because a difference in a browser is the harness's fault.
 */
export const comparesWithBrowser = isAll && process.env['KATA_NO_BROWSER'] === undefined;

/** With `--fix`, a check records what it would otherwise compare. */
export const records = process.env['KATA_UPDATE'] !== undefined;

const ids = exercises().map(({ id }) => id);

export const allOutages = outages();

export const askedExercises = exercises().filter(({ id }) => isAsked(id));
/** The asked exercises that came with the kata. Our tests of wording and length judge no others. */
export const ourExercises = askedExercises.filter(isOurs);
/** Those of `ourExercises` that have a deck and notes. */
export const taughtExercises = ourExercises.filter((each) => read(filesOf(each).deck) !== '');
export const askedOutages = allOutages.filter(({ id }) => isAsked(id));

/** Whether a path, an id or a number concerns what was asked. That which belongs to no exercise always does. */
export function isAsked(name: string): boolean {
  if (only === undefined) return true;
  const [named] = /(?<=^|[\\/])\d\d(?:-[\w-]+|$)/.exec(name) ?? [];
  if (named === undefined) return !isOther(name);
  // Two exercises may share a number.
  return ids.includes(named)
    ? only.includes(named)
    : only.some((id) => id.startsWith(named.slice(0, 2)));
}

/** Whether a path leads to an instructor's exercise, its solution or its deck. */
export function isInstructors(path: string): boolean {
  return ids.some((id) => path.includes(id) && !isOurs({ id }));
}

function isOther(name: string): boolean {
  return !only?.includes(name) && allOutages.some(({ id }) => id === name);
}
