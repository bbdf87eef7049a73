import { expect, test } from 'vitest';
import { LIMITS } from '../../teaching/attempt/limits.ts';
import { RequestRate } from './request-rate.ts';

test('an address past the limit has to wait for the next ten seconds, but no other address does', () => {
  const rate = new RequestRate();
  const admitted = Array.from({ length: 5_000 }, () => rate.admit('eve', 1)).filter(Boolean);
  expect(admitted).toHaveLength(LIMITS.requestsPerTenSeconds);
  expect([rate.admit('ada', 2), rate.admit('eve', 9_999), rate.admit('eve', 10_000)]).toEqual([
    true,
    false,
    true,
  ]);
});
