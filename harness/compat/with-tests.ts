import { basename } from 'node:path';
import type { Plugin } from 'rolldown';

/**
 * A bundler plugin that imports an exercise's test file before its `figures.ts` or `live.ts`, which older releases use
 * for the game and for live runs. Their invariants may include one that only the test file states, with
 * `Laws.invariant`. Returns undefined for any other input.
 */
export function withTests(input: string, test: string): Plugin | undefined {
  if (!JUDGES.includes(basename(input))) return undefined;
  const code = `import ${JSON.stringify(test)};\nexport * from ${JSON.stringify(input)};`;
  return {
    name: 'kata:with-tests',
    options: (options) => ({ ...options, input: ENTRY }),
    resolveId: (source) => (source === ENTRY ? source : undefined),
    load: (path) => (path === ENTRY ? code : undefined),
  };
}

const JUDGES = ['figures.ts', 'live.ts'];
const ENTRY = '\0with-tests';
