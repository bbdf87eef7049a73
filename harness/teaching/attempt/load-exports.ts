// Imports an attendee's file on behalf of a test file. A syntax error or a missing export mustn't keep the test file
// from loading, because then no guarantee would get a verdict. So such an error is put off until a check uses the
// export.
import { putUnderTest } from '../../engine/simulator/under-test.ts';
import { protectBuiltIns, restoreBuiltIns } from '../built-ins/built-ins.ts';
import { CannotLoad } from '../../engine/checks/missing-code.ts';
import type { FailureDiagnosis } from '../../engine/counterexample/failure-facts.ts';
import { fileNameOf } from './syntax.ts';

/**
 * Encodes a `CannotLoad` for another thread. Only an error's message crosses over, inside other text, so the data
 * stands between two invisible marks, where `findLoadError` finds it.
 */
export function cannotLoad(
  sentence: string,
  where: string,
  diagnosis: FailureDiagnosis = { kind: 'unusable file' },
): Error {
  return new Error(`${MARK}${JSON.stringify([sentence, where, diagnosis])}${MARK}`);
}

/**
 * Loads the file under test and returns the named exports. An export that's missing or didn't load becomes a
 * placeholder, which fails only the guarantees that use it. (The plugin in harness/dev/editor/vitest-plugin.ts turns
 * the import in a test file into this call.)
 */
export async function loadExports(
  load: () => Promise<Record<string, unknown>>,
  names: readonly string[],
  file: string,
  findDeclaration?: (name: string) => string | undefined,
): Promise<Record<string, unknown>> {
  protectBuiltIns();
  const exported = await load().catch(toStandIn);
  const replaced = restoreBuiltIns();
  const loaded = replaced === undefined ? exported : standIn(new CannotLoad(replaced));
  if (typeof loaded !== 'function') putUnderTest(loaded);
  return Object.fromEntries(
    names.map((name) => {
      if (typeof loaded === 'function') return [name, loaded];
      // Tests extend classes while they load. Anything else in their place would stop all of them.
      const isClass = /^[A-Z].*[a-z]/.test(name);
      if (name in loaded && (!isClass || typeof loaded[name] === 'function')) {
        return [name, loaded[name]];
      }
      const missing = isClass ? `the class ${name}` : name;
      const isDefault = Object(loaded['default']).name === name;
      const where = findDeclaration?.(name);
      const home = fileNameOf(where ?? file).replace(/:\d+:\d+$/, '');
      const passOn = `The tests only import from there, so add: export { ${name} } from './${home}';`;
      const sentence = isDefault
        ? `${file} only exports ${missing} as its default. ${NO_DEFAULT}`
        : `${file} doesn't export ${missing}. ${home === file ? EXPORTS : passOn}`;
      return [name, standIn(new CannotLoad(sentence, where))];
    }),
  );
}

function toStandIn(error: unknown): () => never {
  const marked = findLoadError(error);
  return standIn(marked === undefined ? error : new CannotLoad(...marked));
}

/** The arguments of `cannotLoad`, if the error's message has them. */
export function findLoadError(error: unknown): Parameters<typeof cannotLoad> | undefined {
  const marked = error instanceof Error ? error.message.split(MARK)[1] : undefined;
  return marked === undefined ? undefined : (JSON.parse(marked) as Parameters<typeof cannotLoad>);
}

/** Can be imported and extended. Calling or constructing it throws the error. */
function standIn(error: unknown): () => never {
  const fail = (): never => {
    throw error;
  };
  return new Proxy(function () {} as () => never, { apply: fail, construct: fail });
}

const MARK = '\u2063';
const NO_DEFAULT = 'Write just `export` before it, because the tests import it by its name.';
const EXPORTS = 'Write `export` before it, because the tests need every export of the stub.';
