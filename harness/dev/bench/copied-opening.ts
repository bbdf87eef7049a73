import { readFileSync } from 'node:fs';
import { type CompiledTests, testsOf } from '../../attempt/load.ts';
import type { Guarantee } from '../../engine/guarantee/guarantee.ts';
import { bundleTests } from '../../workspace/exercises/bundle-tests.ts';
import type { Exercise } from '../../workspace/exercises/catalog.ts';
import { evaluate } from '../../workspace/exercises/load-attempt.ts';
import { copiedOpening } from '../../workspace/exercises/opening.ts';

export function hasOpening({ test }: Exercise): boolean {
  return copiedOpening(readFileSync(test, 'utf8')) !== undefined;
}

/** Copies an exercise's opening as its comment says. Returns the function that gives the copy's guarantee for an answer. */
export async function copyOpening(
  exercise: Exercise,
  loaderOf = (tests: CompiledTests) => testsOf(tests, evaluate),
) {
  const { test, solution } = exercise;
  const copy = new Map([[test, copiedOpening(readFileSync(test, 'utf8')) ?? '']]);
  const load = loaderOf(await bundleTests(exercise, test, () => {}, copy));
  return async (code: string): Promise<Guarantee> => {
    const [guarantee] = await load({ code, path: solution });
    if (guarantee === undefined)
      throw new Error(`The opening of ${test} has to quote the line safety('my-property', …).`);
    return guarantee;
  };
}
