// Lists and validates an instructor's private guarantees: extra tests in `solutions/<exercise>/private.test.ts`, which
// count in a grade but which students never get. `part` is the exercise with that file in place of its tests.
import { readFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { PRIVATE_FILE } from '../../base/private-data.js';
import { UserError } from '../../base/user-error.js';
import type { Exercise } from './catalog.ts';
import { cachedWithTests, compileTests } from './compiled-tests.ts';
import { type GuaranteeInfo, listedGuarantees } from './listed-guarantees.ts';
import { privatePartOf } from './private-tests.ts';

/** The lecturer's private guarantees for an exercise. @throws UserError if their file doesn't load, or a part of it wouldn't run */
export async function privateGuarantees(exercise: Exercise): Promise<readonly GuaranteeInfo[]> {
  const part = privatePartOf(exercise);
  if (part === undefined) return [];
  const flaw = await cachedWithTests(part, 'flaw', () => flawIn(part, exercise)).catch(
    (error: Error) => `can't be compiled. ${stripVTControlCharacters(error.message)}`,
  );
  if (flaw) throw privateError(exercise, flaw);
  return (await listedGuarantees(part)).slice((await listedGuarantees(exercise)).length);
}

/** An error about the private test file. `what` continues a sentence that begins with the file's path. */
export function privateError({ id }: Exercise, what: string): UserError {
  return new UserError(
    `solutions/${id}/${PRIVATE_FILE} ${what}`,
    `correct it, then npm run grade solutions -- --only ${id}`,
  );
}

/**
 * Says what's wrong with the private file, if anything. It's compiled behind the public one, so its guarantees come
 * last.
 */
async function flawIn(part: Exercise, exercise: Exercise): Promise<string | undefined> {
  const { declaredGuarantees } = await import('./declared-guarantees.ts');
  const { classifyFailure } = await import('../../engine/checks/failure.ts');
  let ids: readonly string[];
  try {
    ids = (await declaredGuarantees(part, readFileSync(part.solution, 'utf8'))).map(({ id }) => id);
  } catch (error) {
    const { sentence, where } = classifyFailure(error);
    return `doesn't load. ${sentence}${where ? ` (${where})` : ''}`;
  }
  const uses = async (tests: Exercise) =>
    (await compileTests(tests)).code.match(/^\s*it\(\);|\.leftToVitest/gm)?.length ?? 0;
  if ((await uses(part)) > (await uses(exercise)))
    return "uses vitest's it(), hooks or mocks, which don't run in a grade. Write example() or safety().";
  const given = (await listedGuarantees(exercise)).length;
  const taken = ids.find((id, nth) => nth >= given && ids.indexOf(id) < nth);
  if (taken !== undefined) return `has the id '${taken}', which another guarantee has.`;
  return ids.length > given ? undefined : 'has no guarantee.';
}
