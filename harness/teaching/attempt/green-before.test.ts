import { expect, test } from 'vitest';
import { type GreenBefore, greenBeforeSentence, updateGreenBefore } from './green-before.ts';

const needs = { first: '1', second: '1, 2', third: 'all' };
const VERDICTS = { '✓': 'holds', '✗': 'violated', '○': 'to do' } as const;

/** A save such as `2 ✓✗○` has the number of written steps, and the three verdicts. Returns the step that `first` names. */
function stepNamedAfter(saves: readonly string[]): string | undefined {
  let known: GreenBefore = {};
  let written: boolean[] = [];
  for (const [count, , ...marks] of saves) {
    written = [1, 2, 3].map((step) => step <= Number(count));
    const outcomes = Object.keys(needs).map((id, i) => ({
      id,
      verdict: VERDICTS[marks[i] as keyof typeof VERDICTS],
    }));
    known = updateGreenBefore(known, outcomes, { written, needs });
  }
  return greenBeforeSentence(known['first'], written)?.match(/step \d/)?.[0];
}

test.for([
  ['the next step breaks it', ['1 ✓○○', '2 ✗✗○'], 'step 2'],
  ['it stays red', ['1 ✓○○', '2 ✗✗○', '2 ✗✓○', '3 ✗✓✗'], 'step 2'],
  ['it survives the first lines of that step', ['1 ✓○○', '2 ✓✗○', '2 ✗✗○'], 'step 2'],
  ['the step between was finished', ['1 ✓○○', '2 ✓✓○', '3 ✗✗✗'], 'step 3'],
  ['it was never green', ['1 ✗○○', '2 ✗✗○'], undefined],
  ['it broke before the next step', ['1 ✓○○', '1 ✗○○', '2 ✗✗○'], undefined],
  ['it was only green with that step', ['2 ✓✗○', '2 ✗✗○'], undefined],
  ['all was green since', ['1 ✓○○', '3 ✓✓✓', '3 ✗✗✗'], undefined],
] as const)('a red guarantee names the right step, or none, if %s', ([, saves, step]) => {
  expect(stepNamedAfter(saves)).toBe(step);
});
