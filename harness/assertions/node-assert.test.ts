import real from 'node:assert';
import { expect, test } from 'vitest';
import ours from './node-assert.ts';

class Point {
  x = 1;
}
const values = () => [
  0,
  -0,
  1,
  '1',
  '',
  NaN,
  null,
  undefined,
  true,
  [],
  [1],
  ['1'],
  [1, 2],
  [undefined],
  {},
  { x: 1 },
  { x: '1' },
  { x: undefined },
  new Point(),
  { x: [{ y: 2 }] },
  new Set([1, 2]),
  new Set([2, 1]),
  new Set([1]),
  new Map([['a', { x: 1 }]]),
  new Map([['a', { x: 2 }]]),
  Uint8Array.of(1),
  Uint8Array.of(2),
  /1/,
];

function passes(module: object, name: string, ...args: unknown[]): boolean {
  try {
    Reflect.get(module, name)(...args);
    return true;
  } catch {
    return false;
  }
}

test.each([
  'ok',
  'ifError',
  'equal',
  'notEqual',
  'strictEqual',
  'notStrictEqual',
  'deepEqual',
  'notDeepEqual',
  'deepStrictEqual',
  'notDeepStrictEqual',
  'match',
  'doesNotMatch',
])("%s decides as Node's does", (name) => {
  const pairs = values().flatMap((a) => values().map((b) => [a, b]));
  const differing = (a: object, b: object) =>
    pairs.filter((pair) => passes(a, name, ...pair) !== passes(b, name, ...pair));
  expect(differing(ours, real)).toEqual([]);
  expect(differing(ours.strict, real.strict)).toEqual([]);
});

test.each(['throws', 'doesNotThrow'])("%s decides as Node's does", (name) => {
  const runs = [() => {}, () => JSON.parse('{'), 'no function'];
  const expectations = [
    undefined,
    'why',
    /JSON/,
    /XML/,
    Error,
    SyntaxError,
    TypeError,
    () => true,
    () => false,
    { name: 'SyntaxError' },
    { message: /XML/ },
    new Error('other'),
  ];
  for (const run of runs)
    for (const expected of expectations)
      expect(passes(ours, name, run, expected), `${run} ${expected}`).toBe(
        passes(real, name, run, expected),
      );
});
