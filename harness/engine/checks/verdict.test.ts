import { expect, test } from 'vitest';
import { thrownBy } from '../simulator/thrown-by.ts';
import { Trace } from '../simulator/trace.ts';
import { runCheckOnce } from './failure.ts';
import { breaksRule, Broken, owes, stuck, unexpected, violated, violates } from './verdict.ts';

const trace = new Trace(['p1']);

test.for([
  ['violated', () => violated('No.', trace), { isUnsafe: true, isViolation: true }],
  [
    'violates',
    () => violates('x', 'No.', trace),
    { isUnsafe: true, isViolation: true, invariant: 'x' },
  ],
  ['unexpected', () => unexpected('No.', trace), { isViolation: true }],
  ['breaksRule', () => breaksRule('x', 'No.', trace), { rule: 'x' }],
  ['stuck', () => stuck('No.', trace), { how: 'stuck' }],
  ['owes', () => owes('x', 'No.', trace), { how: 'stuck', rule: 'x' }],
] as const)('%s ends the check with its own kind of failure', ([, check, special]) => {
  const usual = {
    how: 'violated',
    sentence: 'No.',
    trace,
    marks: [],
    isUnsafe: false,
    isViolation: false,
  };
  expect(runCheckOnce('test', check)).toEqual({ ...usual, ...special });
});

test('times are told in whole ms', () => {
  const { message } = thrownBy<Broken>(() => violated('1.5 votes, 0.4603386935777962 ms late'));
  expect(message).toBe('1.5 votes, 0 ms late');
});

test('without a trace there is no evidence, only the sentence', () => {
  expect(thrownBy<Broken>(() => violated('1 is not 2')).objection.evidence).toBeUndefined();
});
