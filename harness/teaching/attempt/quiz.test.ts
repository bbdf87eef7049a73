import { expect, test } from 'vitest';
import { type GivenCheck, given, inSequence, splitCheck } from '../../engine/checks/given.ts';
import { Lists } from '../../engine/faults/lists.ts';
import type { Guarantee } from '../guarantee/guarantee.ts';
import { withoutFuzzing } from './quiz.ts';

const property = given(new Lists('scenario', String, () => [{}]), () => {});
const fuzzing = { ...property, system: { processes: {} } } as GivenCheck;

test.for([
  ['leaves out fuzzing beside another check', [fuzzing, property], [property]],
  ["keeps fuzzing if it's a guarantee's only check", [fuzzing], [fuzzing]],
] as const)('a quiz %s', ([, checks, played]) => {
  const { check } = withoutFuzzing({ check: inSequence(() => checks) } as Guarantee);
  expect(splitCheck(check as GivenCheck)).toEqual(played);
});
