import { expect, test } from 'vitest';
import { describeTimes } from './times.ts';

test('tiers add up all their files, and only the slowest files are named', () => {
  const times = [
    { file: 'a.test.ts', tier: 'e2e', ms: 4_000 },
    { file: 'b.test.ts', tier: 'quick', ms: 1_000 },
    { file: 'c.test.ts', tier: 'quick', ms: 5_000 },
  ];
  expect(describeTimes(times, 2).slice(1)).toEqual([
    '    6.0 s  60 %  quick, 2 files',
    '    4.0 s  40 %  e2e, 1 file',
    'The slowest files:',
    '    5.0 s  50 %  c.test.ts',
    '    4.0 s  40 %  a.test.ts',
  ]);
});
