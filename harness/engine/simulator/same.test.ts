import { expect, test } from 'vitest';
import { same } from './same.ts';

test.for<readonly [unknown, unknown, boolean]>([
  [{ a: 1, b: [2] }, { b: [2], a: 1 }, true],
  [{ a: undefined }, {}, false],
  [[], {}, false],
  [[NaN], [NaN], true],
  [new Map([['a', 1]]), new Map([['a', 1]]), true],
  [new Map([['a', 1]]), new Map([['a', 2]]), false],
  [new Set([1]), {}, false],
  [{ at: new Date(1) }, { at: new Date(2) }, false],
])('same(%o, %o) is %s', ([a, b, expected]) => {
  expect([same(a, b), same(b, a)]).toEqual([expected, expected]);
});
