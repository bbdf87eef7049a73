import { expect, test } from 'vitest';
import { writeAnswer } from './answer-line.ts';

const ANSWERS = ['n / 2', 'n - 1'];
const BEFORE = "// return majority(n) { todo('1')\nconst log = () => { return majority(3); };\n";
const AFTER = "\n\nexport class Collector {\n  onReply() {\n    return todo('2', 'a');\n  }\n}\n";
const inBody = (body: string) => `export function majority(n: number): number {\n  ${body}\n}`;
const answerIn = (code: string) => writeAnswer(BEFORE + code + AFTER, 'majority', 'n - 1', ANSWERS);

// What stands between « and » is replaced.
test.each([
  ['the todo', inBody("return «todo('1', 'the quorum (smallest)')»;"), false],
  ['a reformatted todo', inBody('return «todo(\n    "1",\n    "the quorum",\n  )»'), false],
  ['another answer', inBody('return «n/2»; // Is this right?'), false],
  ['another answer after a guard', inBody('if (n < 1) return 0;\n  return «n / 2»;'), false],
  ["the visitor's value", inBody("console.log('return;');\n  return «Math.ceil(n / 2)»;"), true],
  ['a value of several lines', inBody('return «n % 2\n    ? n\n    : 1 +\n    n»;'), true],
  ['a value without a semicolon', inBody('return «n + 1»\n  console.log(n)'), true],
  ['a half-typed value', inBody('return «Math.floor(n /»'), true],
  ['a value before a missing brace', 'export function majority(n) {\n  return «(n +»', true],
  ['a function of one line', 'export function majority(n){return «2»}', true],
  ['an arrow function', 'export const majority = (n: number): number =>\n  «n + 1»;', true],
  ['an arrow function with braces', 'export const majority = n => { return «3»; };', true],
])('an answer only replaces %s', (_, code, replacesOwn) => {
  const text = BEFORE + code.replace(/«.*»/s, 'n - 1') + AFTER;
  expect(answerIn(code.replaceAll(/[«»]/g, ''))).toEqual({ text, replacesOwn });
});

// What stands between « and » is added.
test.each([
  ['a bare return', inBody('return« n - 1»;')],
  ['an empty function', 'export function majority(n) { // Mine«\n  return n - 1;»\n}'],
  ['several returns', inBody('«return n - 1;\n  »if (n % 2) return 1;\n  else return 2;')],
])('an answer removes nothing from %s', (_, code) => {
  const text = BEFORE + code.replaceAll(/[«»]/g, '') + AFTER;
  expect(answerIn(code.replace(/«.*»/s, ''))).toEqual({ text, replacesOwn: false });
});

test('an answer uses the name that the parameter has now', () => {
  expect(answerIn('function majority(size: number) { return size / 2; }')).toEqual({
    text: `${BEFORE}function majority(size: number) { return size - 1; }${AFTER}`,
    replacesOwn: false,
  });
});

test('code without the function gets no answer', () => {
  expect(answerIn('export function quorum(n) { return n; }')).toBeUndefined();
});
