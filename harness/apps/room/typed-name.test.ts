import { expect, test } from 'vitest';
import { nameIn } from './typed-name.ts';

test.each([
  '',
  'Ana/Ben (seat 3)',
  '李雷',
  "O'Neill",
  '<b>Ada</b>',
  '=1+1',
  '../../ada',
  '👩‍💻',
  '🙂'.repeat(60),
])('the name %j keeps its characters', (name) => {
  expect(nameIn(name)).toBe(name);
});

test.each([
  ['  Ada \t\n Lovelace ', 'Ada Lovelace'],
  ['Zoe\u0308', 'Zoë'],
  ['\u200b \u3164', ''],
  ['\u001b[2JAda', String.raw`\u{1b}[2JAda`],
  ['\u009b2JAda', String.raw`\u{9b}2JAda`],
  ['Ada\u202eboB', String.raw`Ada\u{202e}boB`],
])('%j becomes the name %j, which the room then takes as it is', (typed, name) => {
  expect([nameIn(typed), nameIn(name)]).toEqual([name, name]);
});

test('a name that is too long is refused, and not cut', () => {
  expect(nameIn('x'.repeat(61))).toBeUndefined();
});
