import { expect, test } from 'vitest';
import type { Outcome } from './outcome.ts';
import { otherRunWarning } from './stored-run.ts';

test("an example's failure has no stored run, so only a change to the tests is worth a word", () => {
  const replayed = { kind: 'example', verdict: 'violated' } as Outcome;
  expect(otherRunWarning(undefined, replayed, false)).toBeUndefined();
  expect(otherRunWarning(undefined, replayed, true)).toMatch(/^The tests have changed/);
});
