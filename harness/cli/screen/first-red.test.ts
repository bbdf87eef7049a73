import { afterEach, expect, test, vi } from 'vitest';
import type { Outcome } from '../../teaching/guarantee/judge.ts';
import { report } from '../../engine/counterexample/report.ts';
import { FirstRed } from './first-red.ts';

afterEach(() => vi.unstubAllEnvs());

function shown(isTTY: boolean, failure: Outcome): string {
  vi.stubEnv('TERM', 'xterm');
  let text = '';
  const early = new FirstRed({ isTTY, rows: 8, write: (more) => (text += more) });
  early.show(failure, {});
  early.clear();
  return text;
}

const red = (sentence: string) =>
  report({
    id: 'safe',
    promise: '',
    sentence,
    how: 'violated',
    marks: [],
    schedule: [],
  }) as Outcome;

test('shows as much of the first failure as can be taken back, and takes it back', () => {
  const text = shown(true, red('a\nb\nc\nd'));
  expect(text).toContain('   a\n   b\n   c\n\n');
  expect(text.endsWith(`\r\u001B[${text.split('\n').length - 1}A\u001B[J`)).toBe(true);
});

test('a pipe gets only the whole result', () => {
  expect(shown(false, red('a'))).toBe('');
});
