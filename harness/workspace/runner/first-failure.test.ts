import { expect, test } from 'vitest';
import type { Outcome } from '../../engine/guarantee/judge.ts';
import { levelByLevel } from './levels.ts';

test('a level waits for those before it, and for no later one', () => {
  const heard: string[] = [];
  let progress = '';
  const { onJudged } = levelByLevel(['a', 'b', 'c'], {
    onJudged: ({ id }) => heard.push(id),
    onProgress: (sentence) => (progress = sentence),
  });
  onJudged?.({ id: 'b' } as Outcome);
  expect([heard, progress]).toEqual([[], 'Testing level 1 of 3, a …']);
  onJudged?.({ id: 'a' } as Outcome);
  expect([heard, progress]).toEqual([['a', 'b'], 'Testing level 3 of 3, c …']);
});
