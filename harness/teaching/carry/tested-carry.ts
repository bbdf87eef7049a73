// Decides by running tests whether code is carried. The terminal and the page each bring their own way to run them.
import { failureFactsOf } from '../../engine/counterexample/failure-facts.ts';
import type { Outcome } from '../guarantee/judge.ts';
import { type Carry, carried } from './carry.ts';
import { inOneFile } from './one-file.ts';
import { Refusal } from './refusal.ts';

export interface CarriedFiles {
  /** The finished attempt at the earlier exercise. */
  readonly attempt: string;
  /** The code that receives it. */
  readonly receiver: string;
  /** The receiving exercise's stub, with the given code that the receiver began with. */
  readonly stub: string;
}

/** Judges some code as the attempt at the exercise with this id, in a worker. */
export type JudgeCode = (id: string, code: string) => Promise<JudgedCode>;

export interface JudgedCode {
  readonly isGreen: boolean;
  readonly outcomes: readonly CarriedOutcome[];
}

export type CarriedOutcome = Pick<
  Outcome,
  'id' | 'promise' | 'verdict' | 'shownBy' | 'story' | 'failure'
>;

/**
 * The receiving exercise's new file.
 *
 * @param say gets a sentence whenever other tests begin
 * @throws Refusal if the attempt is unfinished or red, or wouldn't work in its new place
 */
export async function testedCarry(
  carry: Carry,
  { attempt, receiver, stub }: CarriedFiles,
  judge: JudgeCode,
  say: (sentence: string) => void,
): Promise<string> {
  const { cargo, otherwise } = carry;
  const [from, into] = [carry.from.slice(0, 2), carry.into.slice(0, 2)];
  const code = carried(carry, attempt, receiver);
  say(`Testing your ${from} before it's carried …`);
  if (!(await judge(carry.from, attempt)).isGreen)
    throw new Refusal(
      `Your ${from} doesn't pass its tests, and its fault would be harder to find later. Mend it first, or ${otherwise}.`,
      from,
    );
  const whole = inOneFile(attempt);
  if (whole !== attempt && !(await judge(carry.from, whole)).isGreen)
    throw new Refusal(
      `Carrying makes one file of the files of your ${from}, and as one file, it wouldn't pass its tests. Move your code into the exercise's own file by hand, and carry it again. Or ${otherwise}.`,
    );
  if (carry.trialOf === undefined) return code;

  say(`Testing your ${cargo} with the code of ${into} …`);
  const after = await judge(carry.into, code);
  // A finished file needs no trial, and its author may have changed the given code so that it fits.
  if (after.isGreen) return code;

  const trial = carry.trialOf(whole.replaceAll('\r\n', '\n'), stub.replaceAll('\r\n', '\n'));
  const clash = trial && firstFailure((await judge(carry.from, trial)).outcomes);
  if (clash)
    throw new Refusal(
      `Your ${cargo} passes in ${from}, but with the given code of ${into}, it would fail ${from}'s guarantee ${describe(clash)}\n\n${WHAT_STAYS_BEHIND} Change your ${from} so that it also works with those, and carry it again. Or ${otherwise}.`,
    );

  const redAfter = after.outcomes.filter(isRed);
  const before = redAfter.length === 0 ? [] : (await judge(carry.into, receiver)).outcomes;
  const harm = firstFailure(
    redAfter.filter(({ id }) => !before.some((each) => each.id === id && isRed(each))),
  );
  if (harm !== undefined)
    throw new Refusal(
      `With your ${cargo}, your ${into} would fail ${describe(harm)}\n\nCopy one method at a time by hand to see why, or ${otherwise}.`,
      into,
    );
  return code;
}

/** The failure to tell of. One that has a run of its own says more than one that follows from it, or isn't decided. */
function firstFailure(outcomes: readonly CarriedOutcome[]): CarriedOutcome | undefined {
  const failures = outcomes.filter(({ verdict }) => verdict !== 'holds');
  return failures.find((each) => isRed(each) && each.shownBy === undefined) ?? failures[0];
}

function isRed({ verdict }: CarriedOutcome): boolean {
  return verdict === 'violated' || verdict === 'error';
}

function describe(failure: CarriedOutcome): string {
  const { sentence } = failureFactsOf(failure);
  const whole = /[.!?]$/.test(sentence) ? sentence : `${sentence}.`;
  return `${failure.id}: "${failure.promise}" In one run, this happened: ${whole}`;
}

const WHAT_STAYS_BEHIND =
  "Only your start() and steps 1 to 5 and 8 are carried. The file of 11 has its own persist(), heartbeats and fields, and its own becomeLeader(), which cancels the timer 'election'.";
