import { expect, test } from 'vitest';
import { replacesMostWork } from './large-edit.ts';

const fileWith = (...lines: string[]) => `function majority(n) {\n${lines.join('\n')}\n}\n`;
const quorum = { id: '00-quorum', stub: fileWith("return todo('1', 'a quorum');") };
const [check, half, result] = [
  'assert(Number.isInteger(n));',
  'const half = Math.floor(n / 2);',
  'return half + 1;',
];
const [short, long] = [fileWith('return n / 2;'), fileWith(check, half, result)];

test.each([
  ['a key over everything', short, 'x'],
  ['deleting everything', long, ''],
  ['deleting most of your lines', long, fileWith(result)],
  ['pasting another answer', short, fileWith('return Math.floor(n / 2) + 1;')],
  ['pasting a file that shares lines with yours', long, fileWith('// Theirs', half, 'return 1')],
])('%s replaces most of your work', (_, before, after) => {
  expect(replacesMostWork(quorum, before, after)).toBe(true);
});

test.each([
  ['typing over the stub', quorum.stub, 'x'],
  ['changing a word of your only line', short, fileWith('return size / 2;')],
  ['pasting into your only line', short, fileWith('return n / 2 + Number(n % 2 === 0) / 2;')],
  ['deleting one line of several', long, fileWith(half, result)],
  ['moving a line', long, fileWith(half, check, result)],
  ['indenting and commenting out everything', long, long.replaceAll(/^/gm, '  // ')],
])('%s is ordinary editing', (_, before, after) => {
  expect(replacesMostWork(quorum, before, after)).toBe(false);
});
