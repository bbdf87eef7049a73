// Reads what an invariant returns, for the library and for every kind of guarantee. .github/CHECKS.md has the contract.
import { explainHistory } from '../linearizability/explanation.ts';
import type { Linearizability } from '../linearizability/linearizability.ts';
import { RuleBroken } from '../simulator/rule-broken.ts';
import { isUnderTest } from '../simulator/running.ts';
import { show } from '../simulator/show.ts';
import { callingCheckLine } from '../simulator/stack.ts';
import { describeIdleResult, hasSentence, isPassedAssertion } from '../slips/results.ts';
import { noteSlip, recordSlip } from '../slips/slips.ts';

/** What's wrong, and the events or facts that show it. */
type Objection<Evidence> = readonly [sentence: string, ...Evidence[]];

/**
 * Reads the result of an invariant, an `eventually`, a rule or an obligation. Returns undefined if it holds.
 *
 * @param invariant the function that returned the result
 * @param falseMeans is 'holds' in `property` and `Protocol`, where released checks are written as `isBad && 'Why.'`
 * @throws RuleBroken if the contract doesn't know the result
 */
export function objectionIn<Evidence>(
  result: unknown,
  invariant: object,
  name: string,
  falseMeans: 'fails' | 'holds',
): Objection<Evidence> | undefined {
  if (result === undefined) {
    // `leader?.isReady` is undefined just when something is wrong, so that's only a pass for a function that can object otherwise.
    if (falseMeans === 'holds' || CAN_OBJECT.test(String(invariant))) return undefined;
    refuseResult(invariant, name, 'undefined, and asserts nothing. Return true or false.');
  }
  if (falseMeans === 'holds' && (!result || result === true)) {
    warnIfFalsy(result, invariant, name);
    return undefined;
  }
  if (result === true || isPassedAssertion(result)) return undefined;
  if (result === false) return ['it returned false.'];
  if (typeof result === 'string' && result !== '') return [result];
  if (hasSentence(result)) return result as Objection<Evidence>;
  if (result instanceof Promise) {
    result.catch(() => {});
    refuseResult(
      invariant,
      name,
      "a promise, but an invariant can't be async: it sees one moment.",
      'async',
    );
  }
  const idle = describeIdleResult(result);
  if (idle !== undefined) refuseResult(invariant, name, idle);
  const found = Object(result) as Linearizability;
  if (found.verdict === 'yes') return undefined;
  if (found.verdict === 'no') return [explainHistory(found).sentence.replaceAll(EVENT_COUNTS, '')];
  if (found.verdict === 'not decided')
    throw new RuleBroken('The history is too long to judge. Make fewer calls.', 'nowhere');
  const shown = typeof result === 'function' ? 'a function' : show(result);
  refuseResult(invariant, name, `${shown}, but it has to return true, or a sentence if it fails.`);
}

const CAN_OBJECT = /expect|assert|throw|undefined|\bif\b/;
/** The times in a system's history count events, and would be taken for ms. */
const EVENT_COUNTS = / \(\d+–[\d?]+\)| that was invoked by \d+/g;

/** Remembers which line of a test file hands these functions over. No stack has a function once it has returned. */
export function locateInvariants(invariants: readonly unknown[]): void {
  // A running check may wrap an invariant that the attempt has written, and is not to blame for its results.
  if (isUnderTest()) return;
  const findLine = callingCheckLine();
  for (const invariant of invariants)
    if (typeof invariant === 'function' && !lines.has(invariant)) lines.set(invariant, findLine);
}

const lines = new WeakMap<object, () => string | undefined>();

/** `isBad && 'Why.'` is never true. A function that's both true and falsy is a predicate, whose failure would be lost. */
function warnIfFalsy(result: unknown, invariant: object, name: string): void {
  (result ? wereTrue : wereFalsy).add(invariant);
  if (wereTrue.has(invariant) && wereFalsy.has(invariant))
    refuseResult(invariant, name, `both true and false, but false can't fail here. ${ADVICE}`);
  if (result) return;
  recordSlip({
    sentence: `${name || 'A rule'} returned ${show(result)}, which means "holds" here. ${ADVICE}`,
    quotes: [name],
    line: lines.get(invariant)?.(),
    isTolerated: true,
  });
}

const wereTrue = new WeakSet<object>();
const wereFalsy = new WeakSet<object>();
const ADVICE = 'Return a sentence if it fails, and otherwise true or nothing.';

/** @param quote a word of the line that `verify` should name */
function refuseResult(invariant: object, name: string, complaint: string, quote = name): never {
  const sentence = `${name || 'A rule'} returned ${complaint}`;
  const at = lines.get(invariant)?.();
  noteSlip(sentence, quote);
  throw new RuleBroken(sentence, at === undefined ? 'nowhere' : { at });
}
