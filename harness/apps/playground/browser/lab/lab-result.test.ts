import { expect, test } from 'vitest';
import { judgeLabTry, type LabTry } from './lab-result.ts';

const met = { kind: 'won', goals: { fast: true }, explanation: 'Because.' } as const;
const win: LabTry = {
  question: { answer: {} },
  gift: undefined,
  whose: 'ours',
  verdict: met,
};
const rightClaim: LabTry = {
  ...win,
  question: { answer: 'impossible', whyImpossible: 'Because.' },
  verdict: { kind: 'open', goals: { fast: false } },
  saysImpossible: true,
};

test.for<readonly [string, Partial<LabTry>, string]>([
  ['with our code', {}, 'player'],
  ['with their own green code', { whose: 'mine', isGreen: true }, 'player'],
  ["with a link's green code", { whose: 'link', isGreen: true }, 'linked code'],
  ['after "Show me"', { gift: { by: 'show me' } }, 'show me'],
  [
    'after a link with the answer',
    { gift: { by: 'link', run: 'q/a:1' }, hasLinkWon: true },
    'link',
  ],
  ['after a link without it', { gift: { by: 'link', run: 'q/a:1' } }, 'player'],
])('whoever answers %s is told who found the answer', ([, changes, by]) => {
  for (const answer of [win, rightClaim])
    expect(judgeLabTry({ ...answer, ...changes })).toEqual({
      kind: 'won',
      explanation: 'Because.',
      by,
    });
});

test.for(['mine', 'link'] as const)('an answer with the code "%s" needs green tests', (whose) => {
  for (const answer of [win, rightClaim]) {
    expect(judgeLabTry({ ...answer, whose })).toEqual({ kind: 'untested' });
    expect(judgeLabTry({ ...answer, whose, isGreen: false })).toEqual({ kind: 'not green' });
  }
});

test('"It can\'t be done" is never right beside goals that are met, or without a run', () => {
  const green: LabTry = { ...rightClaim, whose: 'mine', isGreen: true };
  const lucky = { kind: 'lucky', goals: met.goals, failingSeed: 2 } as const;
  expect(judgeLabTry({ ...green, verdict: met })).toEqual({ kind: 'does the impossible' });
  expect(judgeLabTry({ ...green, verdict: lucky })).toBeUndefined();
  expect(judgeLabTry({ ...green, verdict: undefined })).toBeUndefined();
});

test('an impossible question stays open until somebody says so', () => {
  expect(judgeLabTry({ ...rightClaim, saysImpossible: false })).toBeUndefined();
});
