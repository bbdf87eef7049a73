import { expect, test } from 'vitest';
import { readsOutsideInputs } from './outside-inputs.ts';

test.for([
  ['Number(process.env.SIZE)', true],
  ['const { env: { SIZE } } = globalThis.process;', true],
  ["/* The size. */ process['env'].SIZE", true],
  ['new Date() > DEADLINE', true],
  ['Math.random()', true],
  ['process.id === leader', false],
  ['new Date(0)', false],
  ['/**\n * Catches a clock that calls Date.now().\n */', false],
] as const)('%j reads something from outside: %s', ([code, reads]) => {
  expect(readsOutsideInputs(code)).toBe(reads);
});
