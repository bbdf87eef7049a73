import { expect, test } from 'vitest';
import { fingerprint, KEY, newKey } from './report.ts';

test('each laptop makes up another key', () => {
  expect(newKey()).toMatch(KEY);
  expect(newKey()).not.toBe(newKey());
});

test('a known mistake is recognised whatever its numbers are', () => {
  expect(fingerprint('a1 promised at 60 ms')).toBe(fingerprint('a1 promised at 110 ms'));
  expect(fingerprint('a1 promised at 60 ms')).not.toBe(fingerprint('a1 accepted at 60 ms'));
});
